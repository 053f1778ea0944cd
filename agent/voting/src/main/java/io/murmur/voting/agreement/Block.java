package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results that are decided at one height. Blocks form a hash chain.
 *
 * @param epoch the number of the epoch whose voters decide it
 * @param height the number of blocks before it
 * @param previous the hash of the previous block; {@link Hash#ZERO} for the first
 * @param millis the time of the proposal, in milliseconds since 1970
 * @param report the proposer's report on the voters
 * @param nextEpoch the hash of the epoch that starts after this block; {@link Hash#ZERO} for none
 * @param hash covers all other components
 */
public record Block(
        int epoch,
        long height,
        Hash previous,
        long millis,
        List<QuestionResult> results,
        VoterReport report,
        Hash nextEpoch,
        Hash hash) {
    /** The maximum number of results, chosen so that a proposal fits a datagram. */
    public static final int RESULTS_MAX = 7;

    private static final int FORMAT = 1;

    /** Creates a block and computes its hash. */
    public static Block of(
            int epoch,
            long height,
            Hash previous,
            long millis,
            List<QuestionResult> results,
            VoterReport report,
            Hash nextEpoch,
            Hasher hasher) {
        Block unhashed = new Block(epoch, height, previous, millis, List.copyOf(results), report, nextEpoch, Hash.ZERO);
        return unhashed.hashed(hasher);
    }

    private Block hashed(Hasher hasher) {
        byte[] bytes = encode();
        Hash found = hasher.hash(Domain.BLOCK, bytes, 0, bytes.length);
        return new Block(epoch, height, previous, millis, results, report, nextEpoch, found);
    }

    /** Returns whether the report fits the voters, each outcome matches its answers, and no question appears twice. */
    public boolean isConsistent(VoterSet voters) {
        return report.isWellFormed(voters)
                && results.stream().allMatch(result -> result.isConsistent(voters))
                && results.stream().map(QuestionResult::question).distinct().count() == results.size();
    }

    /** Returns the canonical encoding. */
    public byte[] encode() {
        RecordWriter to = new RecordWriter();
        to.u8(FORMAT).u32(epoch).u64(height).hash(previous).u64(millis).u8(results.size());
        for (QuestionResult result : results) {
            to.hash(result.question()).u8(result.outcome().code()).u8(result.choice());
            to.sized(result.answers());
        }
        report.write(to);
        return to.hash(nextEpoch).toArray();
    }

    /** Decodes a block; null if the bytes are malformed or not canonical. */
    public static @Nullable Block read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        Block block = read(from);
        return from.isComplete() ? block.hashed(hasher) : null;
    }

    private static Block read(RecordReader from) {
        from.check(from.u8() == FORMAT);
        int epoch = from.u32();
        long height = from.u64();
        Hash previous = from.hash();
        long millis = from.u64();
        int size = from.u8();
        from.check(epoch >= 0 && height >= 0 && millis >= 0 && size <= RESULTS_MAX);
        List<QuestionResult> results = from.list(size, Block::result);
        VoterReport report = VoterReport.read(from);
        return new Block(epoch, height, previous, millis, results, report, from.hash(), Hash.ZERO);
    }

    private static QuestionResult result(RecordReader from) {
        Hash question = from.hash();
        QuestionOutcome outcome = from.known(QuestionOutcome.of(from.u8()), QuestionOutcome.NO_QUORUM);
        int choice = from.u8();
        from.check(choice <= QuestionResult.CHOICES_MAX);
        return new QuestionResult(question, outcome, choice, from.sized(QuestionResult.answersLength(VoterSet.MAX)));
    }
}

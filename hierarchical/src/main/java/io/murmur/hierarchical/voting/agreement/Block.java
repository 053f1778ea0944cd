package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Results that the voters decide together. Each block names the one before, so that the last one stands for all.
 *
 * @param epoch the number of the epoch whose voters decide it
 * @param height how many blocks there were before
 * @param previous the hash of the block before; {@link Hash#ZERO} for the first
 * @param millis when it was proposed, in milliseconds since 1970
 * @param report what its proposer says of the voters
 * @param nextEpoch the hash of the next epoch, which begins behind this block; {@link Hash#ZERO} for none
 * @param hash of all of these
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
    /** The most results of a block, so that it fits a datagram. */
    public static final int RESULTS_MAX = 7;

    private static final int FORMAT = 1;

    /** Makes a block, and computes its hash. */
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

    /** Returns whether each outcome is the one that its answers give, and no question ends twice. */
    public boolean addsUp(VoterSet voters) {
        return report.isSound(voters)
                && results.stream().allMatch(result -> result.addsUp(voters))
                && results.stream().map(QuestionResult::question).distinct().count() == results.size();
    }

    /** Returns the only encoding of this block. */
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

    /** Reads a block; null if the bytes are none, or not in its only encoding. */
    public static @Nullable Block read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        Block block = read(from);
        return from.isWhole() ? block.hashed(hasher) : null;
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

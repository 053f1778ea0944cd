package io.murmur.voting.proof;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A decided block with a quorum of precommits. CometBFT calls the precommits a commit.
 *
 * @param round the round of the precommits
 * @param precommits by ascending voter
 */
public record Certificate(Block block, int round, List<Vote> precommits) {
    private static final int FORMAT = 1;
    private static final int BLOCK_BYTES_MAX = 0x4000;

    public static Certificate of(Decision decision) {
        List<Vote> precommits = decision.precommits();
        return new Certificate(decision.block(), precommits.getFirst().round(), precommits);
    }

    /** Returns whether a quorum of the epoch's voters signed the block. */
    public boolean isValidIn(Epoch epoch, SignatureCheck signatures, Hasher hasher) {
        return new CertificateCheck(signatures, hasher).verify(this, epoch) == null;
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT).sized(Bytes.of(block.encode()));
        to.u16(round).u16(precommits.size());
        precommits.forEach(vote -> to.u16(vote.voter()).bytes(vote.signature()));
        return to.toBytes();
    }

    /** Decodes a certificate; null if the bytes are malformed. Does not verify the signatures. */
    public static @Nullable Certificate read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Bytes encoded = from.sized(BLOCK_BYTES_MAX);
        int round = from.u16();
        int size = from.u16();
        from.check(size > 0 && size <= VoterSet.MAX);
        Block block = Block.read(encoded, hasher);
        if (block == null) {
            return null;
        }
        BlockChoice choice = new BlockChoice(block.hash(), -1);
        List<Vote> precommits = from.list(
                size,
                each -> new Vote(
                        block.height(), round, each.u16(), Phase.PRECOMMIT, choice, each.bytes(SIGNATURE_BYTES)));
        boolean sorted = IntStream.range(1, precommits.size())
                .allMatch(i -> precommits.get(i - 1).voter() < precommits.get(i).voter());
        return from.isComplete() && sorted ? new Certificate(block, round, precommits) : null;
    }
}

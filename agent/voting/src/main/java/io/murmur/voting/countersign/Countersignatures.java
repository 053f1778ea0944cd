package io.murmur.voting.countersign;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The post-quantum part of a certificate. It accompanies a {@link DecisionProof}.
 *
 * @param attestation of the epoch at which the proof's trail starts
 * @param blocks the countersignatures of each link's block, then those of the block with the result; each list by
 *     ascending voter
 */
public record Countersignatures(Attestation attestation, List<List<Countersignature>> blocks) {

    private static final int FORMAT = 1;
    private static final int LENGTH_MAX = 0xFFFF;

    /** Returns the voters that countersigned the block with the result. */
    public List<Integer> signers() {
        return blocks.getLast().stream().map(Countersignature::voter).toList();
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        RecordWriter to =
                new RecordWriter().u8(FORMAT).sized(attestation.encode()).u16(blocks.size());
        for (List<Countersignature> block : blocks) {
            to.u16(block.size());
            block.forEach(each -> each.write(to));
        }
        return to.toBytes();
    }

    /** Decodes them; null if the bytes are malformed. {@link CountersignatureCheck} verifies them. */
    public static @Nullable Countersignatures read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Attestation attestation = Attestation.read(from.sized(LENGTH_MAX));
        List<List<Countersignature>> blocks = from.list(from.u16(), Countersignatures::readBlock);
        return from.isComplete() && attestation != null && !blocks.isEmpty()
                ? new Countersignatures(attestation, blocks)
                : null;
    }

    private static List<Countersignature> readBlock(RecordReader from) {
        List<Countersignature> block = from.list(from.u16(), Countersignature::read);
        from.check(IntStream.range(1, block.size())
                .allMatch(i -> block.get(i - 1).voter() < block.get(i).voter()));
        return block;
    }
}

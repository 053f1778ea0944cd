package io.murmur.hierarchical.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A voter's statement that some questions have no result up to and including a block. It is an entry under the voter's own key,
 * so the entry's seal is its signature.
 *
 * @param epoch the number of the block's epoch
 * @param voter the writer's number in that epoch
 * @param height of the block
 * @param block its hash, so that the statement says nothing about another chain
 * @param questions their ids
 */
public record OpenList(int epoch, int voter, long height, Hash block, List<Hash> questions) {

    /** The most ids of one entry. */
    static final int QUESTIONS_MAX = 256;

    private static final int FORMAT = 1;

    public Bytes encode() {
        RecordWriter to =
                new RecordWriter().u8(FORMAT).u32(epoch).u16(voter).u64(height).hash(block);
        to.u16(questions.size());
        questions.forEach(to::hash);
        return to.toBytes();
    }

    /** Reads a list; null if the bytes are none. */
    static @Nullable OpenList read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        int epoch = from.u32();
        int voter = from.u16();
        long height = from.u64();
        Hash block = from.hash();
        int size = from.u16();
        from.check(size <= QUESTIONS_MAX);
        List<Hash> questions = from.list(size, RecordReader::hash);
        return from.isWhole() ? new OpenList(epoch, voter, height, block, questions) : null;
    }
}

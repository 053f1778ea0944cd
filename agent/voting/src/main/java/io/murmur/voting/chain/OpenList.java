package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A voter's statement that some questions have no result up to and including a block. It is an entry under the voter's
 * owned key, so the entry's seal authenticates it.
 *
 * @param epoch the number of the block's epoch
 * @param voter the writer's index in that epoch
 * @param height the block's height
 * @param block the block's hash, which binds the statement to one chain
 * @param questions the questions' ids
 */
public record OpenList(int epoch, int voter, long height, Hash block, List<Hash> questions) {

    /** The maximum number of ids in one entry. */
    static final int QUESTIONS_MAX = 256;

    private static final int FORMAT = 1;

    public Bytes encode() {
        RecordWriter to =
                new RecordWriter().u8(FORMAT).u32(epoch).u16(voter).u64(height).hash(block);
        to.u16(questions.size());
        questions.forEach(to::hash);
        return to.toBytes();
    }

    /** Decodes a list; null if the bytes are malformed. */
    static @Nullable OpenList read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        int epoch = from.u32();
        int voter = from.u16();
        long height = from.u64();
        Hash block = from.hash();
        int size = from.u16();
        from.check(size <= QUESTIONS_MAX);
        List<Hash> questions = from.list(size, RecordReader::hash);
        return from.isComplete() ? new OpenList(epoch, voter, height, block, questions) : null;
    }
}

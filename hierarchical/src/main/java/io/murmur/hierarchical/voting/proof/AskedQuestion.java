package io.murmur.hierarchical.voting.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * A question as its author asked it. Its id follows from this, so a certificate means something only together with it.
 *
 * @param key of the entry that holds the question
 * @param author the id of the agent that asks
 */
public record AskedQuestion(Hash id, Bytes key, Question question, long author) {
    private static final int KEY_BYTES_MAX = 512;
    private static final int QUESTION_BYTES_MAX = 16_384;

    /** Returns the only encoding. */
    public Bytes encode() {
        return new RecordWriter()
                .u64(author)
                .sized(key)
                .sized(question.encode())
                .toBytes();
    }

    /** Reads a question; null if the bytes are none. */
    public static @Nullable AskedQuestion read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        long author = from.u64();
        Bytes key = from.sized(KEY_BYTES_MAX);
        Bytes text = from.sized(QUESTION_BYTES_MAX);
        Question question = from.isWhole() ? Question.read(text) : null;
        return question == null
                ? null
                : new AskedQuestion(Question.id(key.toArray(), text, hasher), key, question, author);
    }
}

package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * A question with its key and author. A block contains only the id, so a certificate needs this to be meaningful.
 *
 * @param key the key of the question's entry
 * @param author the id of the agent that asked
 */
public record AskedQuestion(Hash id, Bytes key, Question question, long author) {
    private static final int KEY_BYTES_MAX = 512;
    private static final int QUESTION_BYTES_MAX = 16_384;

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return new RecordWriter()
                .u64(author)
                .sized(key)
                .sized(question.encode())
                .toBytes();
    }

    /** Decodes a question; null if the bytes are malformed. */
    public static @Nullable AskedQuestion read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        long author = from.u64();
        Bytes key = from.sized(KEY_BYTES_MAX);
        Bytes text = from.sized(QUESTION_BYTES_MAX);
        Question question = from.isComplete() ? Question.read(text) : null;
        return question == null
                ? null
                : new AskedQuestion(Question.id(key.toArray(), text, hasher), key, question, author);
    }
}

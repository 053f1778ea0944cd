package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Question;
import org.jspecify.annotations.Nullable;

/**
 * The decoded entry of a question. An author cancels by overwriting the entry with a value that still contains the
 * question, so a voter that never saw the original can also accept the cancellation.
 */
public record QuestionEntry(AskedQuestion asked, QuestionOrigin origin, boolean isCancelled) {

    /** The first byte of a cancelled question. That of a {@link Question} is 1. */
    private static final int CANCELLED = 2;

    private static final int CANCELLED_HEADER_BYTES = 1 + Long.BYTES;

    /** Decodes an entry; null if it contains no question. */
    public static @Nullable QuestionEntry read(Entry entry, Hasher hasher) {
        Bytes value = Bytes.of(entry.value());
        long millis = Version.millis(entry.version());
        boolean isCancelled = value.length() > CANCELLED_HEADER_BYTES && value.at(0) == CANCELLED;
        if (isCancelled) {
            millis = Math.clamp(new RecordReader(value.part(1, Long.BYTES)).u64(), 0, millis);
            value = value.part(CANCELLED_HEADER_BYTES, value.length() - CANCELLED_HEADER_BYTES);
        }
        Question question = Question.read(value);
        if (question == null) {
            return null;
        }
        Hash id = Question.id(entry.keyBytes(), value, hasher);
        return new QuestionEntry(
                new AskedQuestion(id, Bytes.of(entry.keyBytes()), question, entry.owner()),
                // The earliest time counts, so that a later one in the key cannot move a question past the horizon.
                QuestionOrigin.of(DecisionNames.of(entry), Math.min(millis, question.endMillis())),
                isCancelled);
    }

    /** Returns the value that cancels a question. */
    public static Bytes cancellation(OpenQuestion open) {
        return new RecordWriter()
                .u8(CANCELLED)
                .u64(open.origin().millis())
                .bytes(open.question().encode())
                .toBytes();
    }
}

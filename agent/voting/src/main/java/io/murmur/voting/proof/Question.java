package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.QuestionResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A question to the voters. It spreads as an entry under a key that only its author may write.
 *
 * @param text human-readable
 * @param choices a ballot selects one by its position, from 1
 * @param endMillis the deadline, in milliseconds since 1970. The question closes earlier if a choice has a quorum
 */
public record Question(String text, List<String> choices, long endMillis) {
    /** The default choices. */
    public static final List<String> YES_OR_NO = List.of("accept", "reject", "abstain");

    /** The maximum length of the text, in UTF-8 bytes. */
    public static final int TEXT_BYTES_MAX = 4_096;

    /** The maximum length of a choice, in UTF-8 bytes. */
    public static final int CHOICE_BYTES_MAX = 128;

    /** The maximum time that a question stays open: 366 days. */
    public static final long OPEN_MILLIS_MAX = 366 * 86_400_000L;

    private static final int FORMAT = 1;
    private static final int CHOICES_MIN = 2;

    /** Caps a deadline at {@link #OPEN_MILLIS_MAX} after the time of asking. */
    public static long limitEnd(long endMillis, long askedMillis) {
        return Math.min(endMillis, askedMillis + OPEN_MILLIS_MAX);
    }

    /** Returns the encoding, which is the value of the question's entry. */
    public Bytes encode() {
        RecordWriter to =
                new RecordWriter().u8(FORMAT).u64(endMillis).text(text).u8(choices.size());
        choices.forEach(to::text);
        return to.toBytes();
    }

    /** Decodes a question; null if the bytes are malformed. */
    public static @Nullable Question read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        long endMillis = from.u64();
        String text = from.text(TEXT_BYTES_MAX);
        int size = from.u8();
        from.check(endMillis >= 0 && size >= CHOICES_MIN && size <= QuestionResult.CHOICES_MAX);
        List<String> choices = from.list(size, each -> each.text(CHOICE_BYTES_MAX));
        return from.isComplete() ? new Question(text, choices, endMillis) : null;
    }

    /** Returns a question's id: the hash of its key and its encoding, so any change makes it another question. */
    public static Hash id(byte[] key, Bytes question, Hasher hasher) {
        byte[] both = new RecordWriter().sized(Bytes.of(key)).bytes(question).toArray();
        return hasher.hash(Domain.QUESTION, both, 0, both.length);
    }
}

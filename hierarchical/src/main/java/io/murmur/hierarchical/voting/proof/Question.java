package io.murmur.hierarchical.voting.proof;

import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the voters are asked. It spreads as an entry, under a key that only its author may write.
 *
 * @param text for humans
 * @param choices one of them is the answer; a voter says its place, from 1 on
 * @param endMillis from then on the ballots are counted, in milliseconds since 1970. They are counted earlier if a quorum
 *     has chosen the same
 */
public record Question(String text, List<String> choices, long endMillis) {
    /** The choices of a question for which no others are named. */
    public static final List<String> YES_OR_NO = List.of("accept", "reject", "abstain");

    /** The longest text, in bytes of UTF-8. */
    public static final int TEXT_BYTES_MAX = 4_096;

    /** The longest choice, in bytes of UTF-8. */
    public static final int CHOICE_BYTES_MAX = 128;

    /** The longest time that a question stays open: 366 days. */
    public static final long OPEN_MILLIS_MAX = 366 * 86_400_000L;

    private static final int FORMAT = 1;
    private static final int CHOICES_MIN = 2;

    /** Returns the end that applies to a question which is asked at a time with this end. */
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

    /** Reads a question; null if the bytes are none. */
    public static @Nullable Question read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        long endMillis = from.u64();
        String text = from.text(TEXT_BYTES_MAX);
        int size = from.u8();
        from.check(endMillis >= 0 && size >= CHOICES_MIN && size <= QuestionResult.CHOICES_MAX);
        List<String> choices = from.list(size, each -> each.text(CHOICE_BYTES_MAX));
        return from.isWhole() ? new Question(text, choices, endMillis) : null;
    }

    /** Returns the id of a question: the hash of its key and its text. So nobody can change it. */
    public static Hash id(byte[] key, Bytes question, Hasher hasher) {
        byte[] both = new RecordWriter().sized(Bytes.of(key)).bytes(question).toArray();
        return hasher.hash(Domain.QUESTION, both, 0, both.length);
    }
}

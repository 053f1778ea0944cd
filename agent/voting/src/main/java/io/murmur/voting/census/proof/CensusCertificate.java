package io.murmur.voting.census.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Proves that more than two thirds of a roll's weight made one choice.
 *
 * @param choice from 1
 * @param bitmap one bit for each place of the roll, least significant first
 * @param sum the sum of the signatures of those places
 */
public record CensusCertificate(CensusQuestion question, int choice, Bytes bitmap, Bytes sum) {
    private static final int FORMAT = 1;

    /** The outcome of a verification. */
    public enum Validity {
        VALID,
        /** The authority did not sign the roll that the question names. */
        WRONG_AUTHORITY,
        /** The question names another roll. */
        WRONG_ROLL,
        /** The places have at most two thirds of the weight. */
        NO_QUORUM,
        /** The sum does not consist of those places' signatures of this question and choice. */
        WRONG_SIGNATURE
    }

    public static CensusCertificate of(CensusQuestion question, int choice, BitSet places, Bytes sum) {
        byte[] bitmap = Arrays.copyOf(places.toByteArray(), bitmapBytes(question));
        return new CensusCertificate(question, choice, Bytes.of(bitmap), sum);
    }

    private static int bitmapBytes(CensusQuestion question) {
        return Math.ceilDiv(question.roll().size(), Byte.SIZE);
    }

    /** Returns the places that signed. */
    public BitSet places() {
        return BitSet.valueOf(bitmap.toArray());
    }

    /** Returns the weight of the places that signed. The roll must be the question's. */
    public long weight(Roll roll) {
        return places().stream().mapToLong(roll::weight).sum();
    }

    public Validity verify(Roll roll, Bytes authority, SignatureCheck signatures, Hasher hasher) {
        if (!question.roll().isSignedBy(authority, signatures, hasher)) {
            return Validity.WRONG_AUTHORITY;
        }
        if (!question.roll().equals(roll.header())) {
            return Validity.WRONG_ROLL;
        }
        if (weight(roll) < question.roll().quorum()) {
            return Validity.NO_QUORUM;
        }
        Hash subject = CensusQuestion.subject(question.id(hasher), choice, hasher);
        return roll.verify(places().stream().toArray(), subject, sum) ? Validity.VALID : Validity.WRONG_SIGNATURE;
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return question.write(new RecordWriter().u8(FORMAT))
                .u8(choice)
                .bytes(bitmap)
                .bytes(sum)
                .toBytes();
    }

    /** Decodes a certificate; null if the bytes are malformed. Does not verify it. */
    public static @Nullable CensusCertificate read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        CensusQuestion question = CensusQuestion.read(from);
        CensusCertificate read = new CensusCertificate(
                question, from.u8(), from.bytes(bitmapBytes(question)), from.bytes(AggregateScheme.SUM_BYTES));
        from.check(question.hasChoice(read.choice)
                && read.places().length() <= question.roll().size());
        return from.ifComplete(read);
    }
}

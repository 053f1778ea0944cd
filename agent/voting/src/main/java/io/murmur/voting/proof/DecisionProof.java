package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The result of one question, verifiable with only the authority's public key.
 *
 * @param trail leads to the epoch whose voters decided
 * @param questionKey the key of the question's entry
 * @param encodedQuestion the entry's value, byte for byte, since the id is its hash
 * @param certificate the certificate of the block with the result
 */
public record DecisionProof(EpochTrail trail, Bytes questionKey, Bytes encodedQuestion, Certificate certificate) {
    private static final int FORMAT = 1;
    private static final int LENGTH_MAX = 0xFFFF;

    /** Returns the id of the question. */
    public Hash question(Hasher hasher) {
        return Question.id(questionKey.toArray(), encodedQuestion, hasher);
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        // a certificate of a thousand voters exceeds the limit of a sized field
        Bytes last = certificate.encode();
        RecordWriter to = new RecordWriter().u8(FORMAT);
        trail.write(to);
        return to.sized(questionKey)
                .sized(encodedQuestion)
                .u32(last.length())
                .bytes(last)
                .toBytes();
    }

    /** Decodes a proof; null if the bytes are malformed. {@link CertificateCheck} verifies it. */
    public static @Nullable DecisionProof read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        EpochTrail trail = EpochTrail.read(from, hasher);
        Bytes key = from.sized(LENGTH_MAX);
        Bytes question = from.sized(LENGTH_MAX);
        Bytes encodedCertificate = from.bytes(from.u32());
        if (!from.isComplete()) {
            return null;
        }
        Certificate certificate = Certificate.read(encodedCertificate, hasher);
        return trail == null || certificate == null ? null : new DecisionProof(trail, key, question, certificate);
    }
}

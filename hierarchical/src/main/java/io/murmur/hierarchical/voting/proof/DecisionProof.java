package io.murmur.hierarchical.voting.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The answer to one question with all that a stranger needs to check it, beside the public key of the swarm's authority.
 *
 * @param trail leads to the epoch whose voters decided
 * @param questionKey the key of the question's entry
 * @param encodedQuestion the value of that entry. Its id is a hash of these very bytes
 * @param certificate of the block with the result
 */
public record DecisionProof(EpochTrail trail, Bytes questionKey, Bytes encodedQuestion, Certificate certificate) {
    private static final int FORMAT = 1;
    private static final int LENGTH_MAX = 0xFFFF;

    /** Returns the id of the question. */
    public Hash question(Hasher hasher) {
        return Question.id(questionKey.toArray(), encodedQuestion, hasher);
    }

    /** Returns the only encoding. */
    public Bytes encode() {
        // a certificate of a thousand voters is longer than the sized fields may be
        Bytes last = certificate.encode();
        RecordWriter to = new RecordWriter().u8(FORMAT);
        trail.write(to);
        return to.sized(questionKey)
                .sized(encodedQuestion)
                .u32(last.length())
                .bytes(last)
                .toBytes();
    }

    /** Reads a record; null if the bytes are none. {@link CertificateCheck} says whether it is true. */
    public static @Nullable DecisionProof read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        EpochTrail trail = EpochTrail.read(from, hasher);
        Bytes key = from.sized(LENGTH_MAX);
        Bytes question = from.sized(LENGTH_MAX);
        Bytes encodedCertificate = from.bytes(from.u32());
        if (!from.isWhole()) {
            return null;
        }
        Certificate certificate = Certificate.read(encodedCertificate, hasher);
        return trail == null || certificate == null ? null : new DecisionProof(trail, key, question, certificate);
    }
}

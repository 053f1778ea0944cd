package io.murmur.voting.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.proof.CertificateCheck.RejectionReason;
import org.jspecify.annotations.Nullable;

/**
 * Evidence of equivocation, verifiable with only the authority's public key.
 *
 * @param trail leads to the epoch of the equivocation
 */
public record EquivocationProof(EpochTrail trail, Evidence evidence) {
    private static final int FORMAT = 1;
    private static final int EVIDENCE_BYTES_MAX = 0xFFFF;

    /** Returns the accused voter's public key. */
    public Bytes key() {
        return trail.end().voters().get(evidence.voter()).key();
    }

    /** Verifies the trail and the evidence against an authority's public key. Returns null if both are valid. */
    public @Nullable RejectionReason verify(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        RejectionReason refusal = new CertificateCheck(signatures, hasher).verify(trail, authority);
        if (refusal != null) {
            return refusal;
        }
        return evidence.proves(trail.end(), signatures, hasher) ? null : RejectionReason.FORGED_SIGNATURE;
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT);
        trail.write(to);
        return to.sized(evidence.encode()).toBytes();
    }

    /** Decodes a proof; null if the bytes are malformed. {@link #verify} verifies it. */
    public static @Nullable EquivocationProof read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        EpochTrail trail = EpochTrail.read(from, hasher);
        Bytes encoded = from.sized(EVIDENCE_BYTES_MAX);
        Evidence evidence = from.isComplete() ? Evidence.read(encoded, hasher) : null;
        return trail == null
                        || evidence == null
                        || evidence.epoch() != trail.end().number()
                        || evidence.voter() >= trail.end().voters().size()
                ? null
                : new EquivocationProof(trail, evidence);
    }
}

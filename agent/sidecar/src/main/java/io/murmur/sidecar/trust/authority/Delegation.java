package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.SignedRecord;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * The authority's statement that an agent may issue passports without a vote.
 *
 * @param issuer the public key of that agent
 * @param principal the person or team responsible for the agents that it enrols
 * @param untilMillis the end of the delegation, exclusive, in milliseconds since 1970. No passport outlasts it
 * @param lifetimeMillis the longest lifetime of a passport. In a retirement, the time of the last enrolment that counts
 * @param signature the authority's signature of {@link #subject}
 */
public record Delegation(Bytes issuer, String principal, long untilMillis, long lifetimeMillis, Bytes signature)
        implements SignedRecord {
    /** The longest delegation. A revocation is kept for longer, so it outlasts every passport that it ends. */
    public static final int DAYS_MAX = 365;

    /** The end that marks a retirement, which overrides all delegations of its issuer. */
    public static final long RETIRED = 1;

    static final int SIGNATURE_BYTES = 64;
    private static final int FORMAT = 1;

    /** Returns the id of the issuer. */
    public long id() {
        return OwnerKey.idOf(issuer);
    }

    public boolean isRetirement() {
        return untilMillis == RETIRED;
    }

    /** Returns whether an enrolment in this issuer's log counts. A retirement closes the log. */
    public boolean countsEnrolment(long millis) {
        return !isRetirement() || millis <= lifetimeMillis;
    }

    Delegation signed(Bytes by) {
        return new Delegation(issuer, principal, untilMillis, lifetimeMillis, by);
    }

    @Override
    public Domain domain() {
        return Domain.DELEGATION;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .bytes(issuer)
                .text(principal)
                .u64(untilMillis)
                .u64(lifetimeMillis);
    }

    /** Decodes a delegation; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable Delegation read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        return from.ifComplete(read(from));
    }

    static Delegation read(RecordReader from) {
        from.check(from.u8() == FORMAT);
        Delegation delegation = new Delegation(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.text(Passport.PRINCIPAL_BYTES_MAX),
                from.u64(),
                from.u64(),
                from.bytes(SIGNATURE_BYTES));
        from.check(delegation.untilMillis > 0 && delegation.lifetimeMillis > 0);
        return delegation;
    }
}

package io.murmur.protocol.identity;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * A signed identity: the authority's statement that an agent belongs to the swarm for a limited time.
 *
 * @param key the agent's public key
 * @param serial unique among the authority's passports
 * @param name the agent's human-readable name
 * @param principal the person or team responsible for the agent
 * @param weight its stake in an epoch created from passports; 0 for an agent without a vote
 * @param fromMillis the start of its validity, inclusive, in milliseconds since 1970
 * @param untilMillis the end of its validity, exclusive
 * @param signature the authority's signature of {@link #subject}
 */
public record Passport(
        Bytes key,
        long serial,
        String name,
        String principal,
        int weight,
        long fromMillis,
        long untilMillis,
        Bytes signature)
        implements SignedRecord {
    /** The maximum stake of one agent. Larger values are capped. */
    public static final int WEIGHT_MAX = 1_000_000;

    /** The maximum length of a principal, in UTF-8 bytes. */
    public static final int PRINCIPAL_BYTES_MAX = 128;

    private static final int FORMAT = 1;

    /** Why a passport is invalid. */
    public enum ValidationError {
        /** Another authority issued it, or it was altered. */
        FOREIGN,
        /** It is not yet valid. */
        EARLY,
        /** It has expired. */
        EXPIRED
    }

    /** Returns whether the agent may vote. */
    public boolean votes() {
        return weight > 0;
    }

    /** Returns a copy with the given signature. */
    public Passport signed(Bytes by) {
        return new Passport(key, serial, name, principal, weight, fromMillis, untilMillis, by);
    }

    @Override
    public Domain domain() {
        return Domain.PASSPORT;
    }

    /** Checks the signature and the validity period. Returns null if the passport is valid. */
    public @Nullable ValidationError validate(
            Bytes authority, long nowMillis, SignatureCheck signatures, Hasher hasher) {
        if (!signatures.verify(authority, subject(hasher), signature)) {
            return ValidationError.FOREIGN;
        }
        return nowMillis < fromMillis
                ? ValidationError.EARLY
                : nowMillis < untilMillis ? null : ValidationError.EXPIRED;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .bytes(key)
                .u64(serial)
                .text(name)
                .text(principal)
                .u32(weight)
                .u64(fromMillis)
                .u64(untilMillis);
    }

    /** Decodes a passport; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable Passport read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Passport passport = new Passport(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.u64(),
                from.text(Member.NAME_BYTES_MAX),
                from.text(PRINCIPAL_BYTES_MAX),
                from.u32(),
                from.u64(),
                from.u64(),
                from.bytes(SIGNATURE_BYTES));
        from.check(passport.weight >= 0 && passport.fromMillis >= 0 && passport.untilMillis > passport.fromMillis);
        return from.ifComplete(passport);
    }
}

package io.murmur.hierarchical.voting.epoch;

import static io.murmur.hierarchical.voting.epoch.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The authority's statement that an agent's passport is no longer valid. It also covers the agent's earlier passports,
 * which a renewal overwrites on disk although they may not have expired.
 *
 * @param key the agent's public key
 * @param fromMillis the passport's start, in milliseconds since 1970. Passports that start later stay valid
 * @param atMillis the time of the revocation. A voter that the authority names later regains its vote
 * @param untilMillis the time from which the revocation may be discarded
 * @param signature the authority's signature of {@link #subject}
 */
public record Revocation(Bytes key, long fromMillis, long atMillis, long untilMillis, Bytes signature) {
    private static final int FORMAT = 1;

    /** Returns an unsigned revocation of a passport. */
    public static Revocation of(Passport passport, long atMillis, long untilMillis) {
        return new Revocation(passport.key(), passport.fromMillis(), atMillis, untilMillis, Bytes.NONE);
    }

    /** Returns a copy with the given signature. */
    public Revocation signed(Bytes by) {
        return new Revocation(key, fromMillis, atMillis, untilMillis, by);
    }

    /** Returns the hash that the authority signs. */
    public Hash subject(Hasher hasher) {
        byte[] bytes = unsigned().toArray();
        return hasher.hash(Domain.REVOCATION, bytes, 0, bytes.length);
    }

    public boolean isSignedBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return signatures.verify(authority, subject(hasher), signature);
    }

    /** Returns whether it revokes a passport. */
    public boolean covers(Passport passport) {
        return key.equals(passport.key()) && passport.fromMillis() <= fromMillis;
    }

    private RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .bytes(key)
                .u64(fromMillis)
                .u64(atMillis)
                .u64(untilMillis);
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return unsigned().bytes(signature).toBytes();
    }

    /** Decodes a revocation; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable Revocation read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        Revocation revocation = new Revocation(
                from.bytes(EpochVoter.KEY_BYTES), from.u64(), from.u64(), from.u64(), from.bytes(SIGNATURE_BYTES));
        from.check(revocation.fromMillis >= 0
                && revocation.atMillis >= 0
                && revocation.untilMillis > revocation.fromMillis);
        return from.isComplete() ? revocation : null;
    }
}

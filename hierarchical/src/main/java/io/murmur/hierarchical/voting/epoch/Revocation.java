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
 * The authority's word that a passport of an agent holds no longer. It covers the agent's earlier passports too: a renewed one
 * replaces the file of the one before, which may not have ended yet.
 *
 * @param key the agent's public key
 * @param fromMillis the beginning of the passport, in milliseconds since 1970. Those that begin later are not revoked
 * @param atMillis when the authority revoked it. A voter that it names later has its vote again
 * @param untilMillis the moment from which on nobody needs to know this
 * @param signature the authority's, of {@link #subject}
 */
public record Revocation(Bytes key, long fromMillis, long atMillis, long untilMillis, Bytes signature) {
    private static final int FORMAT = 1;

    /** Returns the revocation of a passport, without a signature yet. */
    public static Revocation of(Passport passport, long atMillis, long untilMillis) {
        return new Revocation(passport.key(), passport.fromMillis(), atMillis, untilMillis, Bytes.NONE);
    }

    /** Returns the same revocation with another signature. */
    public Revocation signed(Bytes by) {
        return new Revocation(key, fromMillis, atMillis, untilMillis, by);
    }

    /** Returns what the authority signs. */
    public Hash subject(Hasher hasher) {
        byte[] bytes = unsigned().toArray();
        return hasher.hash(Domain.REVOCATION, bytes, 0, bytes.length);
    }

    /** Returns whether an authority signed it. */
    public boolean isBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return signatures.isBy(authority, subject(hasher), signature);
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

    /** Returns the only encoding. */
    public Bytes encode() {
        return unsigned().bytes(signature).toBytes();
    }

    /** Reads a revocation; null if the bytes are none. Its signature may still be forged. */
    public static @Nullable Revocation read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == FORMAT);
        Revocation revocation = new Revocation(
                from.bytes(EpochVoter.KEY_BYTES), from.u64(), from.u64(), from.u64(), from.bytes(SIGNATURE_BYTES));
        from.check(revocation.fromMillis >= 0
                && revocation.atMillis >= 0
                && revocation.untilMillis > revocation.fromMillis);
        return from.isWhole() ? revocation : null;
    }
}

package io.murmur.protocol.identity;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The authority's statement that an agent's passport is no longer valid. It also covers the agent's earlier passports,
 * which a renewal overwrites on disk although they may not have expired.
 *
 * @param agent the agent's public key (format 1), or only its id (format 2)
 * @param fromMillis the passport's start, in milliseconds since 1970. Passports that start later stay valid
 * @param atMillis the time of the revocation. A voter that the authority names later regains its vote
 * @param untilMillis the time from which the revocation may be discarded
 * @param signature the authority's signature of {@link #subject}
 */
public record Revocation(Bytes agent, long fromMillis, long atMillis, long untilMillis, Bytes signature)
        implements SignedRecord {
    private static final int BY_KEY = 1;
    private static final int BY_ID = 2;

    /** Returns an unsigned revocation of a passport. */
    public static Revocation of(Passport passport, long atMillis, long untilMillis) {
        return new Revocation(passport.key(), passport.fromMillis(), atMillis, untilMillis, Bytes.NONE);
    }

    /** Returns an unsigned revocation of the passports of an agent that start at or before a time. */
    public static Revocation of(long id, long fromMillis, long atMillis, long untilMillis) {
        return new Revocation(new RecordWriter().u64(id).toBytes(), fromMillis, atMillis, untilMillis, Bytes.NONE);
    }

    /** Returns the id of the revoked agent. */
    public long id(Hasher hasher) {
        return agent.length() == Long.BYTES ? new RecordReader(agent).u64() : idOf(agent, hasher);
    }

    static long idOf(Bytes key, Hasher hasher) {
        return hasher.hash(Domain.IDENTITY, key.toArray(), 0, key.length()).prefix();
    }

    /** Returns a copy with the given signature. */
    public Revocation signed(Bytes by) {
        return new Revocation(agent, fromMillis, atMillis, untilMillis, by);
    }

    @Override
    public Domain domain() {
        return Domain.REVOCATION;
    }

    /** Returns whether it revokes a passport. */
    public boolean covers(Passport passport, Hasher hasher) {
        return id(hasher) == idOf(passport.key(), hasher) && passport.fromMillis() <= fromMillis;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter()
                .u8(agent.length() == Long.BYTES ? BY_ID : BY_KEY)
                .bytes(agent)
                .u64(fromMillis)
                .u64(atMillis)
                .u64(untilMillis);
    }

    /** Decodes a revocation; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable Revocation read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        int format = from.u8();
        from.check(format == BY_KEY || format == BY_ID);
        Revocation revocation = new Revocation(
                from.bytes(format == BY_ID ? Long.BYTES : SignatureCheck.PUBLIC_KEY_BYTES),
                from.u64(),
                from.u64(),
                from.u64(),
                from.bytes(SIGNATURE_BYTES));
        from.check(revocation.fromMillis >= 0
                && revocation.atMillis >= 0
                && revocation.untilMillis > revocation.fromMillis);
        return from.ifComplete(revocation);
    }
}

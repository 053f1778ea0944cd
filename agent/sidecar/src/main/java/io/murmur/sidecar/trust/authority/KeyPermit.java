package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.SignedRecord;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * The authority's statement that one agent may change the swarm's keys for a limited time.
 *
 * @param fromMillis the start of its validity, inclusive, in milliseconds since 1970
 * @param untilMillis the end of its validity, exclusive
 */
public record KeyPermit(long agent, long fromMillis, long untilMillis, Bytes signature) implements SignedRecord {
    private static final int FORMAT = 1;
    private static final int SIGNATURE_BYTES = 64;

    /** The length of its encoding. */
    public static final int BYTES = 1 + 3 * Long.BYTES + SIGNATURE_BYTES;

    KeyPermit signedBy(OwnerKey authority) {
        return new KeyPermit(agent, fromMillis, untilMillis, authority.sign(subject(new Hasher())));
    }

    public boolean isSignedBy(Bytes authority, SignatureCheck signatures) {
        return isSignedBy(authority, signatures, new Hasher());
    }

    /** Returns whether it is for an agent at a time. Does not verify the signature. */
    public boolean covers(long id, long millis) {
        return id == agent && millis >= fromMillis && millis < untilMillis;
    }

    @Override
    public Domain domain() {
        return Domain.KEY_CHANGE;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter().u8(FORMAT).u64(agent).u64(fromMillis).u64(untilMillis);
    }

    /** Decodes a permit; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable KeyPermit read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        return from.ifComplete(new KeyPermit(from.u64(), from.u64(), from.u64(), from.bytes(SIGNATURE_BYTES)));
    }
}

package io.murmur.sidecar.trust.roll;

import io.murmur.bls.BlsPublicKey;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.RollRequest;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One agent of a roll.
 *
 * @param key its uncompressed BLS key, whose possession it has proved
 */
public record RollRow(Writer identity, Bytes key, int weight) {
    public static final int WEIGHT_MAX = 1_000_000;

    static final int BYTES = Writer.BYTES + BlsPublicKey.UNCOMPRESSED_BYTES + Integer.BYTES;

    /** Returns the row for a request, or null if its signature or its proof of possession is invalid. */
    public static @Nullable RollRow of(RollRequest request, int weight) {
        BlsPublicKey key = request.verifiedKey();
        return key == null ? null : new RollRow(OwnerKey.writerOf(request.key()), key.uncompressed(), weight);
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(identity.id())
                .putLong(identity.rest())
                .put(key.toArray())
                .putInt(weight)
                .array();
    }

    static RollRow read(byte[] bytes) {
        ByteBuffer from = ByteBuffer.wrap(bytes);
        return new RollRow(
                new Writer(from.getLong(), from.getLong()),
                Bytes.copyOf(bytes, Writer.BYTES, BlsPublicKey.UNCOMPRESSED_BYTES),
                from.getInt(BYTES - Integer.BYTES));
    }
}

package io.murmur.bls;

import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;
import supranational.blst.P1_Affine;

/** A public key. Immutable and thread-safe. */
public final class BlsPublicKey {
    public static final int BYTES = 48;
    public static final int UNCOMPRESSED_BYTES = 96;

    private final P1_Affine point;

    BlsPublicKey(P1_Affine point) {
        this.point = point;
    }

    /** Decodes a key. Returns null unless it is a point of the prime-order subgroup, other than infinity. */
    public static @Nullable BlsPublicKey read(Bytes encoded) {
        BlsPublicKey key = decode(encoded, BYTES);
        return key != null && key.point.in_group() ? key : null;
    }

    /**
     * Decodes the {@link #uncompressed} form of a key that {@link #read} has accepted before. Without the square root
     * and the subgroup check, this is many times faster. Returns null if the bytes are malformed.
     */
    public static @Nullable BlsPublicKey readTrusted(Bytes uncompressed) {
        return decode(uncompressed, UNCOMPRESSED_BYTES);
    }

    private static @Nullable BlsPublicKey decode(Bytes encoded, int length) {
        Bls.requireLibrary();
        if (encoded.length() != length) {
            return null;
        }
        try {
            P1_Affine point = new P1_Affine(encoded.toArray());
            return point.is_inf() ? null : new BlsPublicKey(point);
        } catch (RuntimeException malformed) {
            return null;
        }
    }

    public Bytes encode() {
        return Bytes.of(point.compress());
    }

    public Bytes uncompressed() {
        return Bytes.of(point.serialize());
    }

    /** Returns whether a proof of possession was made with this key's secret. */
    public boolean verifyPossession(Bytes proof) {
        return Bls.verify(point, point.compress(), proof, Bls.POSSESSION_SUITE);
    }

    P1_Affine point() {
        return point;
    }
}

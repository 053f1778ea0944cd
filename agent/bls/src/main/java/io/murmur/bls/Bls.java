package io.murmur.bls;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;
import supranational.blst.BLST_ERROR;
import supranational.blst.P1;
import supranational.blst.P1_Affine;
import supranational.blst.P2;
import supranational.blst.P2_Affine;

/** Adds and verifies signatures. Thread-safe. The native library is loaded at the first call. */
public final class Bls {
    public static final int SIGNATURE_BYTES = 96;

    static final String SIGNATURE_SUITE = "BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_";
    static final String POSSESSION_SUITE = "BLS_POP_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_";

    /** Why the native library did not load, or null if it did. */
    private static final @Nullable String LOAD_ERROR = load();

    private Bls() {}

    private static @Nullable String load() {
        try {
            P1 _ = P1.generator();
            return null;
        } catch (LinkageError e) {
            return String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage());
        }
    }

    /**
     * Loads the native library.
     *
     * @throws BlsUnavailableException if this machine cannot run it
     */
    public static void requireLibrary() {
        if (LOAD_ERROR != null) {
            throw new BlsUnavailableException(LOAD_ERROR);
        }
    }

    /** Loads the native library, and returns whether this machine can run it. */
    public static boolean isAvailable() {
        return LOAD_ERROR == null;
    }

    /** Returns the sum of signatures without verifying them, or null if one of them is not a point of the curve. */
    public static @Nullable Bytes add(Iterable<Bytes> signatures) {
        requireLibrary();
        P2 sum = new P2();
        for (Bytes signature : signatures) {
            P2_Affine point = decode(signature);
            if (point == null) {
                return null;
            }
            P2 _ = sum.add(point);
        }
        return Bytes.of(sum.compress());
    }

    /**
     * Returns whether a signature is the sum of one signature of the subject by each key. The possession of every key
     * must have been proved: otherwise one key can be chosen so that it cancels the others.
     */
    public static boolean verify(Iterable<BlsPublicKey> keys, Hash subject, Bytes signature) {
        requireLibrary();
        P1 sum = new P1();
        for (BlsPublicKey key : keys) {
            P1 _ = sum.add(key.point());
        }
        return verify(sum.to_affine(), subject.toArray(), signature, SIGNATURE_SUITE);
    }

    static boolean verify(P1_Affine key, byte[] message, Bytes signature, String suite) {
        P2_Affine point = decode(signature);
        return point != null
                && !key.is_inf()
                && point.in_group()
                && point.core_verify(key, true, message, suite) == BLST_ERROR.BLST_SUCCESS;
    }

    private static @Nullable P2_Affine decode(Bytes signature) {
        if (signature.length() != SIGNATURE_BYTES) {
            return null;
        }
        try {
            return new P2_Affine(signature.toArray());
        } catch (RuntimeException malformed) {
            return null;
        }
    }
}

package io.murmur.sidecar.trust.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.wire.Bytes;
import java.security.PublicKey;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies Ed25519 signatures. Decoded keys are cached, because a few keys sign nearly everything and decoding one
 * costs a tenth of a verification.
 *
 * <p>A busy agent tries {@link NativeVerifier} first. All agents must reach the same verdict, or their states would
 * diverge permanently. Bouncy Castle therefore rechecks whatever the native code rejects: it accepts a few more of the
 * edge-case signatures that only a Byzantine agent creates.
 */
final class PublicKeys {
    private static final int CACHED_MAX = 4_096;

    private final Cache<Bytes, DecodedKey> cache = Caffeine.newBuilder()
            .maximumSize(CACHED_MAX)
            .executor(Runnable::run)
            .build();

    /**
     * A key as decoded by each library.
     *
     * @param forNative null if the native code rejected the key or was not loaded
     * @param nativeTried whether the native code was loaded when the key was decoded
     */
    private record DecodedKey(PublicPoint point, @Nullable PublicKey forNative, boolean nativeTried) {}

    /**
     * Returns whether a key's owner signed a message.
     *
     * @param offset the signature's offset in {@code signature}
     */
    boolean verify(Bytes key, byte[] signature, int offset, byte[] message) {
        NativeVerifier nativeVerifier = NativeVerifier.ifWorthwhile();
        DecodedKey signer = decode(key, nativeVerifier);
        if (signer == null) {
            return false;
        }
        PublicKey forNative = signer.forNative();
        return (nativeVerifier != null
                        && forNative != null
                        && nativeVerifier.verify(forNative, signature, offset, Ed25519.SIGNATURE_SIZE, message))
                || Ed25519.verify(signature, offset, signer.point(), message, 0, message.length);
    }

    private @Nullable DecodedKey decode(Bytes key, @Nullable NativeVerifier nativeVerifier) {
        DecodedKey cached = cache.getIfPresent(key);
        if (cached != null && (nativeVerifier == null || cached.nativeTried())) {
            return cached;
        }
        PublicPoint point = cached == null ? Ed25519.validatePublicKeyPartialExport(key.toArray(), 0) : cached.point();
        if (point == null) {
            return null;
        }
        DecodedKey decoded = new DecodedKey(
                point, nativeVerifier == null ? null : nativeVerifier.key(key.toArray()), nativeVerifier != null);
        cache.put(key, decoded);
        return decoded;
    }
}

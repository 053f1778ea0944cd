package io.murmur.sidecar.trust.security;

import io.murmur.protocol.wire.Bytes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * X25519 with Ed25519 keys, by the birational map between their curves (RFC 7748, section 4.1). An agent's identity
 * thus serves as its key for agreements, and no signature has to bind the two. Confined to one event loop.
 */
public final class KeyAgreement {
    /** The length of a public key. */
    public static final int PUBLIC_BYTES = OwnerKey.PUBLIC_BYTES;

    private static final int SIGN_BIT = 255;
    private static final BigInteger PRIME = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    /** A group and a unit, all greeting at once. */
    private static final int SECRETS_MAX = 256;

    private final Bytes publicKey;
    private final byte[] scalar;

    /** A slow agent is greeted again and again, and that must not make it slower. */
    private final Map<Bytes, Bytes> secrets = new LruMap<>(SECRETS_MAX);

    public KeyAgreement(OwnerKey owner) {
        publicKey = owner.publicKey();
        try {
            // Ed25519's own scalar (RFC 8032, section 5.1.5), which X25519 clamps in the same way
            scalar = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(owner.secret()), X25519.SCALAR_SIZE);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-512", e);
        }
    }

    /** Returns this agent's Ed25519 key. */
    public Bytes publicKey() {
        return publicKey;
    }

    /** Returns the secret shared with the owner of an Ed25519 key, or null if that is no point or has a low order. */
    byte @Nullable [] secretWith(Bytes peerKey) {
        Bytes known = secrets.get(peerKey);
        if (known != null) {
            return known.toArray();
        }
        byte[] secret = compute(peerKey.toArray());
        if (secret != null) {
            secrets.put(Bytes.of(peerKey.toArray()), Bytes.of(secret.clone()));
        }
        return secret;
    }

    private byte @Nullable [] compute(byte[] edwards) {
        if (edwards.length != PUBLIC_BYTES || !Ed25519.validatePublicKeyPartial(edwards, 0)) {
            return null;
        }
        byte[] secret = new byte[X25519.POINT_SIZE];
        return X25519.calculateAgreement(scalar, 0, montgomery(edwards), 0, secret, 0) ? secret : null;
    }

    /** Computes u = (1 + y) / (1 - y). The input is public, so constant time is not needed. */
    private static byte[] montgomery(byte[] edwards) {
        BigInteger y = new BigInteger(1, reversed(edwards)).clearBit(SIGN_BIT);
        BigInteger u = BigInteger.ONE
                .add(y)
                .multiply(BigInteger.ONE.subtract(y).modInverse(PRIME))
                .mod(PRIME);
        return Arrays.copyOf(reversed(u.toByteArray()), X25519.POINT_SIZE);
    }

    private static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }
}

package io.murmur.sidecar.trust.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Verifies the Ed25519 signatures of voters and the authority. Valid ones are cached, because each vote arrives again
 * in a certificate.
 */
public final class VoteSignatures implements SignatureCheck {
    /** Enough for the votes on several blocks with 100 voters. Each takes about 400 bytes. */
    private static final int VERIFIED_MAX = 2_048;

    private final Cache<Signed, Boolean> verified = Caffeine.newBuilder()
            .maximumSize(VERIFIED_MAX)
            .executor(Runnable::run)
            .build();

    private final PublicKeys keys = new PublicKeys();

    private record Signed(Bytes publicKey, Hash subject, Bytes signature) {}

    @Override
    public boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
        if (publicKey.length() != Ed25519.PUBLIC_KEY_SIZE || signature.length() != Ed25519.SIGNATURE_SIZE) {
            return false;
        }
        Signed signed = new Signed(publicKey, subject, signature);
        if (verified.getIfPresent(signed) != null) {
            return true;
        }
        byte[] message = subject.toArray();
        boolean valid = keys.verify(publicKey, signature.toArray(), 0, message);
        if (valid) {
            verified.put(signed, true);
        }
        return valid;
    }
}

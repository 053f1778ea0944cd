package io.murmur.sidecar.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Checks what voters and the authority signed with Ed25519. The signatures that were found genuine last are remembered: a vote
 * comes again in a certificate.
 */
public final class VoteSignatures implements SignatureCheck {
    /** The votes of some blocks with 100 voters; each takes about 400 bytes. */
    private static final int GENUINE_MAX = 2_048;

    private final Cache<Signed, Boolean> genuine = Caffeine.newBuilder()
            .maximumSize(GENUINE_MAX)
            .executor(Runnable::run)
            .build();

    private final PublicKeys keys = new PublicKeys();

    private record Signed(Bytes publicKey, Hash subject, Bytes signature) {}

    @Override
    public boolean isBy(Bytes publicKey, Hash subject, Bytes signature) {
        if (publicKey.length() != Ed25519.PUBLIC_KEY_SIZE || signature.length() != Ed25519.SIGNATURE_SIZE) {
            return false;
        }
        Signed signed = new Signed(publicKey, subject, signature);
        if (genuine.getIfPresent(signed) != null) {
            return true;
        }
        byte[] message = new byte[Hash.BYTES];
        subject.write(message, 0);
        boolean isGenuine = keys.isBy(publicKey, signature.toArray(), 0, message);
        if (isGenuine) {
            genuine.put(signed, true);
        }
        return isGenuine;
    }
}

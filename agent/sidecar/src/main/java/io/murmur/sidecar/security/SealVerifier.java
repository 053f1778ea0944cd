package io.murmur.sidecar.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;

/**
 * Verifies the seals of {@link OwnerKey}. Valid seals are cached by content hash, so each is verified once. A different
 * seal for the same content is verified again.
 */
public final class SealVerifier implements Verifier {
    private final Hasher hasher;
    private final Cache<Hash, byte[]> verified;
    private final byte[] message = new byte[Hash.BYTES];
    private final PublicKeys keys = new PublicKeys();

    /**
     * Creates a verifier with an empty cache.
     *
     * @param hasher the hasher of the calling event loop
     * @param verifiedMax the capacity of the cache
     */
    public SealVerifier(Hasher hasher, int verifiedMax) {
        this.hasher = hasher;
        this.verified = Caffeine.newBuilder()
                .maximumSize(verifiedMax)
                .executor(Runnable::run)
                .build();
    }

    @Override
    public boolean genuine(Entry entry) {
        int length = entry.sealLength();
        boolean shared = SharedSeal.isSharedLength(length);
        if (length != OwnerKey.SEAL_BYTES && !shared) {
            return false;
        }
        byte[] seal = entry.seal();
        byte[] cached = verified.getIfPresent(entry.contentHash());
        if (cached != null && Arrays.equals(cached, seal)) {
            return true;
        }
        Hash identity = OwnerKey.identityOf(seal, 0, hasher);
        // a 64-bit id is short enough to collide on purpose, so owned keys list more bits of their writers' identities
        if (identity.prefix() != entry.owner() || !OwnedName.admits(entry.keyBytes(), identity)) {
            return false;
        }
        if (shared) {
            return isSigned(
                    SharedSeal.root(entry.contentHash(), seal, hasher), Arrays.copyOf(seal, OwnerKey.SEAL_BYTES));
        }
        return isSigned(entry.contentHash(), seal);
    }

    /**
     * Returns whether the public key at the start of a seal has signed a hash. A shared signature is verified only
     * once.
     */
    private boolean isSigned(Hash hash, byte[] seal) {
        byte[] cached = verified.getIfPresent(hash);
        if (cached != null && Arrays.equals(cached, seal)) {
            return true;
        }
        hash.write(message, 0);
        if (!keys.verify(Bytes.copyOf(seal, 0, OwnerKey.PUBLIC_BYTES), seal, OwnerKey.PUBLIC_BYTES, message)) {
            return false;
        }
        verified.put(hash, seal);
        return true;
    }
}

package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.DeferredSeal;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** Seals (signs) the entries of one owner. */
@FunctionalInterface
public interface Signer {
    /** Returns the entry with an immediate or a deferred seal. */
    default Entry sealed(Entry unsealed) {
        DeferredSeal deferred = sealLater(unsealed.contentHash());
        return deferred == null ? unsealed.sealed(seal(unsealed.contentHash())) : unsealed.sealedLater(deferred);
    }

    /**
     * Returns the seal of a content hash, at most 96 bytes. Empty if the swarm trusts every holder of the swarm key.
     */
    byte[] seal(Hash content);

    /** Returns a seal that is computed on first use, or null if this signer always seals immediately. */
    default @Nullable DeferredSeal sealLater(Hash content) {
        return null;
    }
}

package io.murmur.sidecar.security;

import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the seals of {@link OwnerKey}. Signatures and the nodes of {@linkplain SharedSeal shared seals} have
 * direct-mapped caches, so a batch costs one verification, and one hash for each entry. Not thread-safe.
 */
public final class SealVerifier implements Verifier {
    private static final int NODES = 256;

    private final Hasher hasher;
    private final @Nullable SignedHash[] signatures;
    private final @Nullable Node[] nodes = new Node[NODES];
    private final PublicKeys keys = new PublicKeys();

    private record Node(Hash left, Hash right, Hash hash) {}

    /**
     * Creates a verifier with an empty cache.
     *
     * @param hasher the hasher of the calling event loop
     * @param verifiedMax the capacity of the cache; at least 1
     */
    public SealVerifier(Hasher hasher, int verifiedMax) {
        this.hasher = hasher;
        this.signatures = new SignedHash[verifiedMax];
    }

    @Override
    public boolean genuine(Entry entry) {
        if (!isSealed(entry)) {
            return false;
        }
        byte[] seal = entry.seal();
        Hash covered = covered(entry, seal);
        SignedHash signature = signatures[slot(seal)];
        if (signature == null || !signature.starts(seal) || !signature.hash().equals(covered)) {
            signature = cache(covered, seal);
        }
        // a 64-bit id is short enough to collide on purpose, so owned keys list more bits of their writers' identities
        return signature.signer().prefix() == entry.owner()
                && OwnedName.admits(entry.keyBytes(), signature.signer())
                && signature.isValid();
    }

    /**
     * Returns an entry's signature, for another thread to verify before {@link #genuine} needs the result. Returns null
     * if the entry has none, or if it is already in the cache.
     */
    public @Nullable SignedHash expect(Entry entry) {
        if (!isSealed(entry)) {
            return null;
        }
        byte[] seal = entry.seal();
        SignedHash cached = signatures[slot(seal)];
        return cached != null && cached.starts(seal) ? null : cache(covered(entry, seal), seal);
    }

    private static boolean isSealed(Entry entry) {
        return entry.sealLength() == OwnerKey.SEAL_BYTES || SharedSeal.isSharedLength(entry.sealLength());
    }

    private Hash covered(Entry entry, byte[] seal) {
        return seal.length == OwnerKey.SEAL_BYTES
                ? entry.contentHash()
                : SharedSeal.root(entry.contentHash(), seal, this::parent);
    }

    private Hash parent(Hash left, Hash right) {
        int slot = Math.floorMod(left.prefix(), NODES);
        Node node = nodes[slot];
        if (node == null || !node.left.equals(left) || !node.right.equals(right)) {
            node = new Node(left, right, hasher.seals(left, right));
            nodes[slot] = node;
        }
        return node.hash;
    }

    private SignedHash cache(Hash covered, byte[] seal) {
        SignedHash signature = new SignedHash(covered, seal, OwnerKey.identityOf(seal, 0, hasher), keys);
        signatures[slot(seal)] = signature;
        return signature;
    }

    /** A signature starts with a pseudo-random point. */
    private int slot(byte[] seal) {
        return Math.floorMod(Hash.read(seal, OwnerKey.PUBLIC_BYTES).prefix(), signatures.length);
    }
}

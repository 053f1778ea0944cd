package io.murmur.sidecar.trust.security;

import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the seals of {@link OwnerKey}. Signatures and the nodes of {@linkplain SharedSeal shared seals} are
 * cached, so a batch costs one verification, and one hash for each entry. Not thread-safe.
 */
public final class SealVerifier implements Verifier {
    private static final int NODES = 256;

    private final Hasher hasher;
    private final Predicate<Bytes> isAuthority;
    private final @Nullable SignedHash[] signatures;
    private final @Nullable Node[] nodes = new Node[NODES];
    private final PublicKeys keys = new PublicKeys();

    private Map<Long, SignedHash> retained = new HashMap<>();
    private int retainedMax;

    private record Node(Hash left, Hash right, Hash hash) {}

    /**
     * Creates a verifier with an empty cache.
     *
     * @param hasher the hasher of the calling event loop
     * @param verifiedMax the capacity of the cache; at least 1
     */
    public SealVerifier(Hasher hasher, int verifiedMax) {
        this(hasher, verifiedMax, _ -> false);
    }

    /** Likewise, and accepts the deletions of owned keys that an authority, given by its public key, has sealed. */
    public SealVerifier(Hasher hasher, int verifiedMax, Predicate<Bytes> isAuthority) {
        this.isAuthority = isAuthority;
        this.hasher = hasher;
        this.signatures = new SignedHash[verifiedMax];
    }

    /**
     * Sets how many signatures of shared seals are kept besides the cache, and forgets them at 0. An agent that catches
     * up receives the entries of a batch far apart, and would otherwise verify its signature for each.
     */
    public void retainShared(int max) {
        retainedMax = max;
        if (max == 0 && !retained.isEmpty()) {
            retained = new HashMap<>();
        }
    }

    @Override
    public boolean isAuthorised(Entry entry) {
        return entry.isAuthorised() || isDeletionByAuthority(entry);
    }

    private boolean isDeletionByAuthority(Entry entry) {
        return entry.isForeignDeletion()
                && isSealed(entry)
                && isAuthority.test(Bytes.copyOf(entry.seal(), 0, OwnerKey.PUBLIC_BYTES));
    }

    @Override
    public boolean genuine(Entry entry) {
        if (!isSealed(entry)) {
            return false;
        }
        byte[] seal = entry.seal();
        Hash covered = covered(entry, seal);
        SignedHash signature = cached(seal);
        if (signature == null || !signature.hash().equals(covered)) {
            signature = cache(covered, seal);
        }
        // a 64-bit id is short enough to collide on purpose, so owned keys list more bits of their writers' identities
        return signature.signer().prefix() == entry.owner()
                && (OwnedName.admits(entry.keyBytes(), signature.signer()) || isDeletionByAuthority(entry))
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
        return cached(seal) != null ? null : cache(covered(entry, seal), seal);
    }

    private @Nullable SignedHash cached(byte[] seal) {
        SignedHash found = signatures[slot(seal)];
        if (found == null || !found.starts(seal)) {
            found = retained.isEmpty() ? null : retained.get(prefix(seal));
        }
        return found != null && found.starts(seal) ? found : null;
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
        if (seal.length > OwnerKey.SEAL_BYTES && retained.size() < retainedMax) {
            retained.put(prefix(seal), signature);
        }
        return signature;
    }

    private int slot(byte[] seal) {
        return Math.floorMod(prefix(seal), signatures.length);
    }

    /** A signature starts with a pseudo-random point. */
    private static long prefix(byte[] seal) {
        return Hash.read(seal, OwnerKey.PUBLIC_BYTES).prefix();
    }
}

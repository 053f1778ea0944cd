package io.murmur.protocol.merkle;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import org.bouncycastle.crypto.digests.Blake3Digest;
import org.bouncycastle.crypto.params.Blake3Parameters;

/**
 * Computes BLAKE3 hashes, with one keyed digest per {@link Domain}.
 *
 * <p>A domain's key is derived at its first use, so an instance is cheap to create, and hashing a trie node (64 bytes) costs one compression. Not thread-safe: each
 * thread needs its own instance.
 */
public final class Hasher {

    private final EnumMap<Domain, Blake3Digest> digests = new EnumMap<>(Domain.class);
    private final byte[] scratch = new byte[2 * Hash.BYTES];
    private final byte[] output = new byte[Hash.BYTES];
    private long count;

    /** Returns the hash of a key. */
    public Hash key(byte[] bytes, int offset, int length) {
        return hash(Domain.KEY, bytes, offset, length);
    }

    /** Returns the content hash by which a large value is fetched. */
    public Hash value(byte[] bytes, int offset, int length) {
        return hash(Domain.VALUE, bytes, offset, length);
    }

    /** Returns the hash of a leaf, which binds a key to its content. */
    public Hash leaf(Hash key, Hash content) {
        return pair(Domain.LEAF, key, content);
    }

    /** Returns the hash of an inner node. An empty child is {@link Hash#ZERO}. */
    public Hash node(Hash left, Hash right) {
        return pair(Domain.NODE, left, right);
    }

    /** Returns the hash of an inner node in the Merkle tree behind a batch signature. */
    public Hash seals(Hash left, Hash right) {
        return pair(Domain.SEALS, left, right);
    }

    /** Returns the root of a state, from its trie's hash and its watermark. */
    public Hash root(Hash trie, long watermark) {
        trie.write(scratch, 0);
        for (int i = 0; i < Long.BYTES; i++) {
            scratch[Hash.BYTES + i] = (byte) (watermark >>> (56 - 8 * i));
        }
        return hash(Domain.ROOT, scratch, 0, Hash.BYTES + Long.BYTES);
    }

    /** Returns the swarm root, from the hash of the trie half whose keys start with 0. */
    public Hash swarmRoot(Hash half) {
        half.write(scratch, 0);
        return hash(Domain.SWARM_ROOT, scratch, 0, Hash.BYTES);
    }

    /**
     * Returns the hash of a byte range in a domain.
     *
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public Hash hash(Domain domain, byte[] bytes, int offset, int length) {
        count++;
        Blake3Digest digest = digests.computeIfAbsent(domain, Hasher::digest);
        digest.update(bytes, offset, length);
        digest.doFinal(output, 0);
        return Hash.read(output, 0);
    }

    /** Returns the number of hashes computed so far. */
    public long count() {
        return count;
    }

    private static Blake3Digest digest(Domain domain) {
        Blake3Digest digest = new Blake3Digest(Hash.BITS);
        digest.init(Blake3Parameters.context(domain.context().getBytes(StandardCharsets.US_ASCII)));
        return digest;
    }

    private Hash pair(Domain domain, Hash left, Hash right) {
        left.write(scratch, 0);
        right.write(scratch, Hash.BYTES);
        return hash(domain, scratch, 0, 2 * Hash.BYTES);
    }
}

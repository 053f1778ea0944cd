package io.murmur.sidecar.trust.security;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * A seal whose signature covers several entries. Their content hashes are the leaves of a Merkle tree, whose root is
 * signed. Each seal carries the path from its leaf to the root, so it can be verified alone.
 *
 * <pre>
 *  0  public key  32 bytes
 * 32  signature   64 bytes
 * 96  position     1 byte    high nibble: the leaf's index; low nibble: the number of leaves (2 to 16) minus one
 * 97  siblings    32 bytes each, 1 to 4, from the leaf up
 * </pre>
 *
 * <p>Unused leaves are zero hashes.
 */
final class SharedSeal {
    static final int CONTENTS_MAX = 16;

    private static final int POSITION_AT = OwnerKey.SEAL_BYTES;
    private static final int SIBLINGS_AT = POSITION_AT + 1;

    private SharedSeal() {}

    /** Signs 2 to {@value #CONTENTS_MAX} content hashes, and returns a seal for each. */
    static List<byte[]> of(OwnerKey owner, List<Hash> contents, Hasher hasher) {
        List<List<Hash>> levels = new ArrayList<>();
        List<Hash> level = new ArrayList<>(contents);
        int leaves = Integer.highestOneBit(contents.size() - 1) * 2;
        while (level.size() < leaves) {
            level.add(Hash.ZERO);
        }
        while (level.size() > 1) {
            levels.add(level);
            List<Hash> above = new ArrayList<>();
            for (int i = 0; i < level.size(); i += 2) {
                above.add(hasher.seals(level.get(i), level.get(i + 1)));
            }
            level = above;
        }
        byte[] signed = owner.seal(level.getFirst());
        List<byte[]> seals = new ArrayList<>();
        for (int index = 0; index < contents.size(); index++) {
            byte[] seal = new byte[SIBLINGS_AT + levels.size() * Hash.BYTES];
            System.arraycopy(signed, 0, seal, 0, signed.length);
            seal[POSITION_AT] = (byte) (index << 4 | (leaves - 1));
            for (int height = 0; height < levels.size(); height++) {
                levels.get(height).get(index >> height ^ 1).write(seal, SIBLINGS_AT + height * Hash.BYTES);
            }
            seals.add(seal);
        }
        return seals;
    }

    /** Returns whether a seal of this length is a shared seal. */
    static boolean isSharedLength(int length) {
        int siblings = (length - SIBLINGS_AT) / Hash.BYTES;
        return siblings >= 1 && siblings <= 4 && length == SIBLINGS_AT + siblings * Hash.BYTES;
    }

    /**
     * Returns the root that a seal's path yields for a content hash, or {@link Hash#ZERO}, which no agent signs, if its
     * position is invalid.
     *
     * @param parent computes {@link Hasher#seals}
     */
    static Hash root(Hash content, byte[] seal, BinaryOperator<Hash> parent) {
        int index = (seal[POSITION_AT] & 0xFF) >> 4;
        int leaves = (seal[POSITION_AT] & 0xF) + 1;
        int height = (seal.length - SIBLINGS_AT) / Hash.BYTES;
        if (leaves != 1 << height || index >= leaves) {
            return Hash.ZERO;
        }
        Hash hash = content;
        for (int i = 0; i < height; i++) {
            Hash sibling = Hash.read(seal, SIBLINGS_AT + i * Hash.BYTES);
            hash = (index >> i & 1) == 0 ? parent.apply(hash, sibling) : parent.apply(sibling, hash);
        }
        return hash;
    }
}

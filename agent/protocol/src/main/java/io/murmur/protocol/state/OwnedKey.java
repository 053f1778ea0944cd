package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import java.util.Arrays;

/**
 * Codec for keys that only one agent may write. The key itself names the owner, so all agents enforce the same rule.
 *
 * <pre>
 *  0  marker     2 bytes   0, 1
 *  2  identity  16 bytes   a prefix of the hash of the owner's public key
 * 18  name
 * </pre>
 * The agent's id is the first half of the identity, and is what the kernel checks. A host that verifies seals checks
 * the full identity against the public key in the seal.
 */
public final class OwnedKey {
    /** The length of the prefix before the name, in bytes. */
    public static final int PREFIX_BYTES = 18;

    private static final int IDENTITY_AT = 2;

    private OwnedKey() {}

    /**
     * Returns an agent's key for a name.
     *
     * @param identity the hash of its public key
     */
    public static byte[] of(Hash identity, byte[] name) {
        return of(Writer.of(identity), name);
    }

    static byte[] of(Writer owner, byte[] name) {
        byte[] key = new byte[PREFIX_BYTES + name.length];
        key[1] = 1;
        owner.write(key, IDENTITY_AT);
        System.arraycopy(name, 0, key, PREFIX_BYTES, name.length);
        return key;
    }

    /** Returns whether a key has a single owner. */
    public static boolean isOwned(byte[] key) {
        return isOwned(key, 0, key.length);
    }

    static boolean isOwned(byte[] bytes, int offset, int length) {
        return length > PREFIX_BYTES && bytes[offset] == 0 && bytes[offset + 1] == 1;
    }

    /** Returns the owner's id. The key must be owned. */
    static long owner(byte[] bytes, int offset) {
        return EntryLayout.readLong(bytes, offset + IDENTITY_AT);
    }

    /** Returns the owner of an owned key. */
    static Writer writer(byte[] key) {
        return Writer.read(key, IDENTITY_AT);
    }

    /** Returns the name in an owned key. */
    public static byte[] name(byte[] key) {
        return Arrays.copyOfRange(key, PREFIX_BYTES, key.length);
    }
}

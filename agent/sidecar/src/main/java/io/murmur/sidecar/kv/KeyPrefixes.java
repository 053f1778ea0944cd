package io.murmur.sidecar.kv;

import java.util.Arrays;
import java.util.List;

/** How the keys begin that a reader wants. Without any prefix, it wants all. */
public final class KeyPrefixes {
    private final List<byte[]> all;

    public KeyPrefixes(List<byte[]> all) {
        this.all = List.copyOf(all);
    }

    /** Returns whether a key begins in one of these ways. */
    public boolean begin(byte[] key) {
        for (byte[] prefix : all) {
            if (key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
                return true;
            }
        }
        return all.isEmpty();
    }

    /** Returns whether every key is wanted. */
    public boolean areOpen() {
        return all.stream().allMatch(prefix -> prefix.length == 0);
    }
}

package io.murmur.sidecar.feature.kv;

import java.util.Arrays;
import java.util.List;

/** The key prefixes that a request selects. An empty list selects every key. */
public final class KeyPrefixes {
    private final List<byte[]> all;

    public KeyPrefixes(List<byte[]> all) {
        this.all = List.copyOf(all);
    }

    /** Returns whether a key is selected. */
    public boolean matches(byte[] key) {
        for (byte[] prefix : all) {
            if (key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
                return true;
            }
        }
        return all.isEmpty();
    }

    /** Returns whether the request gave no prefix other than the empty one. */
    public boolean isUnfiltered() {
        return all.stream().allMatch(prefix -> prefix.length == 0);
    }
}

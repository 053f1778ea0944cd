package io.murmur.sidecar.feature.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The key prefixes that a request selects. An empty list selects every key. */
public final class KeyPrefixes {
    private final List<byte[]> disjoint = new ArrayList<>();
    private final boolean unfiltered;

    public KeyPrefixes(List<byte[]> all) {
        unfiltered = all.stream().allMatch(prefix -> prefix.length == 0);
        for (byte[] prefix : unfiltered
                ? List.of(new byte[0])
                : all.stream().sorted(Arrays::compareUnsigned).toList()) {
            if (disjoint.isEmpty() || !startsWith(prefix, disjoint.getLast())) {
                disjoint.add(prefix);
            }
        }
    }

    /** Returns prefixes in key order, of which each selected key has exactly one. */
    public List<byte[]> disjoint() {
        return disjoint;
    }

    /** Returns whether a key is selected. */
    public boolean matches(byte[] key) {
        return disjoint.stream().anyMatch(prefix -> startsWith(key, prefix));
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Returns whether the request gave no prefix other than the empty one. */
    public boolean isUnfiltered() {
        return unfiltered;
    }
}

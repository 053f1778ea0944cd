package io.murmur.hierarchical.tree.group;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A value for each of the latest groups. Evicts the least recently written. Most agents have one or two entries, for
 * which a hash map would take three times the memory.
 */
public final class RecentGroups<V> {
    private final int max;
    /** Oldest first. */
    private long[] groups = {};

    private Object[] values = {};

    public RecentGroups(int max) {
        this.max = max;
    }

    @SuppressWarnings("unchecked") // only put() stores values
    public @Nullable V get(long group) {
        int index = indexOf(group);
        return index < 0 ? null : (V) values[index];
    }

    /** Sets a group's value, and makes it the latest. */
    public void put(long group, V value) {
        int freed = indexOf(group);
        if (freed < 0 && groups.length < max) {
            freed = groups.length;
            groups = Arrays.copyOf(groups, freed + 1);
            values = Arrays.copyOf(values, freed + 1);
        }
        int from = Math.max(0, freed);
        int last = groups.length - 1;
        System.arraycopy(groups, from + 1, groups, from, last - from);
        System.arraycopy(values, from + 1, values, from, last - from);
        groups[last] = group;
        values[last] = value;
    }

    /** Returns the groups, oldest first. */
    long[] groups() {
        return groups.clone();
    }

    private int indexOf(long group) {
        for (int i = 0; i < groups.length; i++) {
            if (groups[i] == group) {
                return i;
            }
        }
        return -1;
    }
}

package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.Slice;
import java.util.ArrayList;
import java.util.List;

/**
 * Partitions members into contiguous slices. One member of each slice relays to the rest, which bounds the fan-out in a
 * large group.
 */
final class Slices {
    /** One less than a slice's span, because the sender may lie inside it. */
    private static final int SIZE_MAX = Slice.SPAN - 1;

    private static final int FEW_MIN = 3;

    private Slices() {}

    /**
     * Returns about sqrt(n) slices, at most 12 of 12 members. Balances the steady load of heartbeats.
     *
     * @param directMax up to this many members, each is its own slice
     */
    static <T> List<List<T>> even(List<T> all, int directMax) {
        int size = all.size();
        return of(all, size <= directMax ? size : (int) Math.sqrt(size));
    }

    /** Returns as few slices as possible, to save a candidate's send limit for the messages that follow. */
    static <T> List<List<T>> few(List<T> all, int directMax) {
        int size = all.size();
        int few = Math.max(FEW_MIN, (size + SIZE_MAX - 1) / SIZE_MAX);
        return of(all, size <= directMax ? size : Math.min(size, few));
    }

    private static <T> List<List<T>> of(List<T> all, int count) {
        List<List<T>> slices = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            slices.add(all.subList(i * all.size() / count, (i + 1) * all.size() / count));
        }
        return slices;
    }
}

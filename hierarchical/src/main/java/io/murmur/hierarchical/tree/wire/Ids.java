package io.murmur.hierarchical.tree.wire;

import java.util.Arrays;

/** An immutable, ordered set of member ids. */
public final class Ids {
    /** The maximum group size. */
    public static final int MAX = 128;

    /** No ids. */
    public static final Ids NONE = new Ids(new long[0]);

    private final long[] ids;
    private final boolean ascending;

    private Ids(long[] ids) {
        this.ids = ids;
        this.ascending = isAscending(ids);
    }

    /**
     * Returns these ids in this order.
     *
     * @throws IllegalArgumentException if there are more than {@value #MAX}, or if an id is 0 or repeated
     */
    public static Ids of(long... ids) {
        if (ids.length > MAX || !areDistinct(ids)) {
            throw new IllegalArgumentException(
                    "expected at most " + MAX + " distinct non-zero ids: " + Arrays.toString(ids));
        }
        return new Ids(ids.clone());
    }

    /** Returns these ids in ascending order, as a configuration lists them. */
    public Ids sorted() {
        if (isAscending()) {
            return this;
        }
        long[] sorted = ids.clone();
        Arrays.sort(sorted);
        return new Ids(sorted);
    }

    boolean isAscending() {
        return ascending;
    }

    /** Returns whether all ids are distinct and non-zero. */
    static boolean areDistinct(long[] ids) {
        for (long id : ids) {
            if (id == 0) {
                return false;
            }
        }
        if (isRotatedAscending(ids)) {
            return true;
        }
        long[] ordered = ids.clone();
        Arrays.sort(ordered);
        return isAscending(ordered);
    }

    /**
     * Returns whether the ids are a rotation of an ascending sequence. Rosters produce such lists, because they sort
     * ids as unsigned.
     */
    private static boolean isRotatedAscending(long[] ids) {
        int descents = 0;
        for (int i = 0; i < ids.length && ids.length > 1; i++) {
            descents += ids[i == 0 ? ids.length - 1 : i - 1] >= ids[i] ? 1 : 0;
        }
        return descents <= 1;
    }

    private static boolean isAscending(long[] ids) {
        for (int i = 1; i < ids.length; i++) {
            if (ids[i - 1] >= ids[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns a new array of the ids. */
    public long[] toArray() {
        return ids.clone();
    }

    public int size() {
        return ids.length;
    }

    public long at(int index) {
        return ids[index];
    }

    /** Returns the index of an id, or -1. */
    public int indexOf(long id) {
        if (ascending) {
            return Math.max(-1, Arrays.binarySearch(ids, id));
        }
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] == id) {
                return i;
            }
        }
        return -1;
    }

    public boolean contains(long id) {
        return indexOf(id) >= 0;
    }

    /** Returns these ids with a new one appended. */
    public Ids with(long id) {
        if (id == 0 || contains(id) || ids.length == MAX) {
            throw new IllegalArgumentException("cannot add id " + id + " to " + this);
        }
        long[] more = Arrays.copyOf(ids, ids.length + 1);
        more[ids.length] = id;
        return new Ids(more);
    }

    public Ids without(long id) {
        return new Ids(Arrays.stream(ids).filter(each -> each != id).toArray());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Ids that && Arrays.equals(ids, that.ids);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    @Override
    public String toString() {
        return Arrays.toString(ids);
    }
}

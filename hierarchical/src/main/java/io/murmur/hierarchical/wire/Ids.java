package io.murmur.hierarchical.wire;

import java.util.Arrays;

/** The ids of some members, each once, in the order in which they were given. Immutable. */
public final class Ids {
    /** The most members of a group. */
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
     * @throws IllegalArgumentException if there are more than {@value #MAX}, or if one of them is 0 or occurs twice
     */
    public static Ids of(long... ids) {
        if (ids.length > MAX || !areDistinct(ids)) {
            throw new IllegalArgumentException("not up to " + MAX + " different ids: " + Arrays.toString(ids));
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

    /** Returns whether these ids are in ascending order. */
    boolean isAscending() {
        return ascending;
    }

    /** Returns whether no id occurs twice, and none is 0. */
    static boolean areDistinct(long[] ids) {
        for (long id : ids) {
            if (id == 0) {
                return false;
            }
        }
        if (isAscendingInTurn(ids)) {
            return true;
        }
        long[] ordered = ids.clone();
        Arrays.sort(ordered);
        return isAscending(ordered);
    }

    /**
     * Returns whether the ids ascend from any of them on, with the first after the last. Rosters list members so: there ids
     * have no sign.
     */
    private static boolean isAscendingInTurn(long[] ids) {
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

    /** Returns these ids with one more at the end, which must not be among them. */
    public Ids with(long id) {
        if (id == 0 || contains(id) || ids.length == MAX) {
            throw new IllegalArgumentException("not up to " + MAX + " different ids: " + id + " beside " + this);
        }
        long[] more = Arrays.copyOf(ids, ids.length + 1);
        more[ids.length] = id;
        return new Ids(more);
    }

    /** Returns these ids without one. */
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

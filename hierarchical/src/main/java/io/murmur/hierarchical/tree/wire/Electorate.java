package io.murmur.hierarchical.tree.wire;

import java.util.Arrays;

/**
 * The voters and the quorum size. A quorum is normally a majority. It is larger after several members change at once,
 * so that it intersects every quorum of the previous configuration. Quorums of any size are safe as long as they
 * intersect (Howard, Malkhi and Spiegelman 2016, section 3).
 *
 * @param members in ascending order
 * @param quorum more than half of the members, and at most all; 0 if there are no members
 */
public record Electorate(Ids members, int quorum) {
    /** No members. */
    public static final Electorate NONE = new Electorate(Ids.NONE, 0);

    /**
     * A change of several members keeps the quorum within this many thirds of the members, so that one third may fail.
     */
    private static final int QUORUM_THIRDS_MAX = 2;

    public Electorate {
        if (!isValidQuorum(members.size(), quorum)) {
            throw new IllegalArgumentException("invalid quorum: " + quorum + " of " + members.size() + " members");
        }
    }

    /** Returns an electorate with a majority quorum. */
    public static Electorate of(Ids members) {
        Ids sorted = members.sorted();
        return sorted.size() == 0 ? NONE : new Electorate(sorted, majority(sorted.size()));
    }

    /** Returns whether a quorum size is valid for a number of members. */
    public static boolean isValidQuorum(int members, int quorum) {
        return members == 0 ? quorum == 0 : quorum >= majority(members) && quorum <= members;
    }

    /** Returns whether the quorum is a majority of exactly these members, so that no step towards them remains. */
    public boolean isMajorityOf(Ids wanted) {
        return equals(of(wanted));
    }

    private static int majority(int members) {
        return members / 2 + 1;
    }

    /**
     * Returns the next electorate on the way to {@code wanted}, or an equal one if there is nothing to change. One
     * member can always change. Several can if the new quorum still tolerates failures and does not exceed
     * {@code responsive}.
     *
     * @param leader a member that is never removed
     * @param responsive the number of members known to be responsive
     */
    public Electorate towards(Ids wanted, long leader, int responsive) {
        long[] kept = members.toArray();
        int size = kept.length;
        for (int i = kept.length - 1; i >= 0; i--) {
            boolean removable = kept[i] != leader && !wanted.contains(kept[i]);
            if (removable && tolerates(size - 1, 0)) {
                System.arraycopy(kept, i + 1, kept, i, --size - i);
            }
        }
        long[] next = Arrays.copyOf(kept, Ids.MAX);
        int added = 0;
        for (int i = 0; i < wanted.size() && size < Ids.MAX; i++) {
            boolean attainable = added == 0 || quorum(size + 1, added + 1) <= responsive;
            if (!members.contains(wanted.at(i)) && attainable && tolerates(size + 1, added + 1)) {
                next[size++] = wanted.at(i);
                added++;
            }
        }
        return new Electorate(Ids.of(Arrays.copyOf(next, size)).sorted(), quorum(size, added));
    }

    private boolean tolerates(int size, int added) {
        return quorum(size, added) <= Math.max(majority(size), size * QUORUM_THIRDS_MAX / 3);
    }

    /**
     * Returns the next quorum size. If the current quorum is q of n, the next must include at least n - q + 1 current
     * members, and in the worst case all added members too.
     */
    private int quorum(int size, int added) {
        return Math.max(majority(size), members.size() + added - quorum + 1);
    }
}

package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.FormationSettings;

/**
 * What the leader of a tree does when it meets another tree. Each leader {@linkplain #choose chooses} on its own.
 *
 * <p><b>Why trees end as one</b> ({@code MergeStepProperties}).
 * <ol>
 * <li>Of two leaders, exactly one attaches, merges or founds. If the heights differ, it is the lower one. Otherwise both
 *     agree on whether the groups fit into one, which is symmetric, and on which precedes, which is a total order.
 * <li>Attaching and merging leave one tree fewer.
 * <li>Founding raises one tree and leaves another at its former height, so a fixed number of trees cannot found for ever.
 * </ol>
 *
 * <p><b>Assumptions.</b> The leaders keep their leases, and discovery messages reach them. The trees stay unchanged for
 * long enough that both leaders see the same two tops, and a new unit gets its second group within the orphan timeout.
 * Either both leaders prove senders or neither does, and enough nodes {@linkplain OtherTree confirm} each tree. Leaders
 * with different group sizes may choose to absorb and to wait, so {@link TreeMerge} then founds a unit after a timeout.
 */
enum MergeStep {
    /** Attaches this tree to a unit of the other, which is higher. */
    ATTACH,
    /** Merges this tree's top group into the other's. */
    MERGE,
    /** Stays the top, into which the other's top group merges. */
    ABSORB,
    /** Founds a unit above this tree, to which the other then attaches. */
    FOUND,
    /** Changes nothing. */
    WAIT;

    /**
     * The top group of a tree.
     *
     * @param size its members, or 0 if only a follower without its directory has responded
     * @param weight how many confirmations the tree can provide, 0 if none are required, or -1 if it is ephemeral
     */
    record Top(long group, int level, int size, int weight) {
        private boolean precedes(Top other) {
            return weight != other.weight ? weight > other.weight : Long.compareUnsigned(group, other.group) < 0;
        }
    }

    /**
     * Chooses the step of the leader of {@code own}.
     *
     * @param awaitsParent whether its parent unit may still recover, which a timeout ends
     */
    static MergeStep choose(Top own, Top other, boolean awaitsParent, FormationSettings settings) {
        if (other.level > own.level) {
            return ATTACH;
        }
        if (other.level < own.level || awaitsParent || other.size == 0) {
            return WAIT;
        }
        if (fitIntoOne(own, other, settings)) {
            return own.precedes(other) ? ABSORB : MERGE;
        }
        return own.precedes(other) ? FOUND : WAIT;
    }

    /** At level 0 one of the groups must also be undersized, because agents have to move. */
    private static boolean fitIntoOne(Top own, Top other, FormationSettings settings) {
        boolean small = own.level > 0 || Math.min(own.size, other.size) < settings.groupMin();
        return small && other.size <= settings.groupMax() - own.size;
    }
}

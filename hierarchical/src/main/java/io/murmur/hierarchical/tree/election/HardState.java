package io.murmur.hierarchical.tree.election;

/**
 * The election state that must survive a crash: Raft's persistent state (Ongaro 2014, section 3.8).
 *
 * @param term the last persisted term, or 0
 * @param vote the vote in that term, or {@link #NO_MEMBER}
 * @param configuration the last persisted configuration
 * @param abstains whether any of this state was lost. The member may have voted in terms that it does not remember, so
 *     it never votes or campaigns again under this id. It still follows leaders and counts as a member
 */
public record HardState(long term, long vote, Configuration configuration, boolean abstains) {
    /** The id that stands for no member. */
    public static final long NO_MEMBER = 0;

    /** Returns the state of a member that starts for the first time. */
    public static HardState fresh(Configuration configuration) {
        return new HardState(0, NO_MEMBER, configuration, false);
    }

    /** Returns the state of a restarted member whose persisted state was lost. */
    public static HardState lost(Configuration configuration) {
        return new HardState(0, NO_MEMBER, configuration, true);
    }
}

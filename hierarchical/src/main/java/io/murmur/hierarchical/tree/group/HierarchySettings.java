package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.spread.SpreadSettings;

/**
 * All settings of the tree. Except for the priority, they should be the same on every agent.
 *
 * @param spread the multicast settings
 * @param election the election settings
 * @param formation the settings that shape the tree
 * @param priority this agent's election priority, 0..100
 * @param intervalNanos the gossip interval, to which all send limits refer
 */
public record HierarchySettings(
        SpreadSettings spread,
        ElectionSettings election,
        FormationSettings formation,
        int priority,
        long intervalNanos) {
    /**
     * The number of members per interval that a leader can always update about the units above. It updates more while
     * it is below half of its send limit.
     */
    public static final int UPDATES_PER_INTERVAL = 10;

    private static final int DEFAULT_PRIORITY = 50;
    private static final long MILLI = 1_000_000L;
    /** The number of unit levels in a swarm of a million agents. */
    private static final int LEVELS = 3;

    /**
     * Returns an upper bound on the time until every agent knows that a group is unreachable. The group's unit times it
     * out, reports carry that up level by level, and leaders push it down at a limited rate.
     */
    public long noticeNanosMax() {
        long updateNanos = Math.ceilDiv(formation.groupMax(), UPDATES_PER_INTERVAL) * intervalNanos;
        return formation.vanishedNanos() + LEVELS * (2 * formation.reportNanos() + updateNanos);
    }

    /** Returns the defaults for a local network. */
    public static HierarchySettings lan() {
        return new HierarchySettings(
                SpreadSettings.lan(), ElectionSettings.lan(), FormationSettings.lan(), DEFAULT_PRIORITY, 200 * MILLI);
    }
}

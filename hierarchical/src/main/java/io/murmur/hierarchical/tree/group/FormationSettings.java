package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeMessage;

/**
 * The settings that shape the tree.
 *
 * @param groupMax a group with more live members is split; 4..128
 * @param groupMin a group with fewer members merges into one with spare capacity; at most half of {@code groupMax}
 * @param reportNanos the interval between a member's reports to its leader
 * @param vanishedNanos a group is considered lost when its leader has not reported for this long
 * @param orphanNanos a member searches for another group when its own has been leaderless for this long
 * @param nearNanos a joining agent stops searching when an offer arrives within this round-trip time; 0 or more
 * @param forgetNanos how long an unreachable group is remembered, like a dead member
 * @param tellings the maximum number of split or merge orders that an agent sends per interval
 * @param relays the maximum number of members to which one member relays an order; 0..{@value TreeMessage#CONTACTS_MAX}
 */
public record FormationSettings(
        int groupMax,
        int groupMin,
        long reportNanos,
        long vanishedNanos,
        long orphanNanos,
        long nearNanos,
        long forgetNanos,
        int tellings,
        int relays) {
    private static final long MILLI = 1_000_000L;
    private static final int TRANSIT_REPORTS = 3;
    private static final int REFOUND_TIMES = 6;
    private static final int HOLD_DOWN_TIMES = 6;

    public FormationSettings {
        if (groupMax < 4 || groupMax > Ids.MAX || groupMin < 0 || groupMin > groupMax / 2) {
            throw new IllegalArgumentException("invalid group size " + groupMin + " to " + groupMax
                    + ": groupMax must be 4 to " + Ids.MAX + ", and groupMin at most half of it");
        }
        if (nearNanos < 0) {
            throw new IllegalArgumentException("near must not be negative: " + nearNanos + " ns");
        }
        if (reportNanos < MILLI
                || vanishedNanos < reportNanos
                || orphanNanos < reportNanos
                || tellings < 1
                || relays < 0
                || relays > TreeMessage.CONTACTS_MAX
                || forgetNanos < vanishedNanos) {
            throw new IllegalArgumentException(
                    "the report interval must be at least 1ms and no longer than any timeout,"
                            + " and the limits on orders must be in range");
        }
    }

    /** Returns {@link #forgetNanos} in milliseconds. */
    public long forgetMillis() {
        return forgetNanos / MILLI;
    }

    /** Returns how long groups and agents that move within the tree may be listed nowhere. */
    public long transitNanos() {
        return TRANSIT_REPORTS * reportNanos;
    }

    /** Returns how long a unit may be without any sign of a leader before its groups give it up. */
    public long giveUpNanos() {
        return orphanNanos + orphanNanos / 2;
    }

    /** Returns how long an agent waits for a group that may yet elect a leader, or respond. */
    public long refoundNanos() {
        return REFOUND_TIMES * orphanNanos;
    }

    /** Returns how long a lost group counts as missing, and a leader delays what it concludes from silence. */
    public long holdDownNanos() {
        return HOLD_DOWN_TIMES * vanishedNanos;
    }

    /** Returns the defaults for a local network. */
    public static FormationSettings lan() {
        return new FormationSettings(
                128, 32, 1_000 * MILLI, 5_000 * MILLI, 10_000 * MILLI, 5 * MILLI, 86_400_000 * MILLI, 16, 7);
    }
}

package io.murmur.sim.decide;

import java.util.Locale;

/** A kind of trouble that {@link TroubleMix} turns into questions and faults. */
public enum TroubleKind {
    /** Some or all agents are killed and restart. */
    RESTART,
    /** Fewer than a third of the voters restart from an old copy of their disks. */
    RESTORE,
    /** A voter misses more blocks than agents keep, and is needed for a quorum afterwards. */
    ABSENCE,
    /** The network is cut in two. */
    PARTITION,
    /** Datagrams are lost and delayed. */
    LOSS,
    /** An author cancels its question, often while it is cut off. */
    CANCEL,
    /** The authority names other voters. */
    REPLACE,
    /** A quorum of voters is replaced, and runs on apart from a backup. */
    FORK,
    /** Some or all wall clocks are wrong by up to an hour. */
    CLOCK,
    /** An agent without a vote asks as fast as it can. */
    FLOOD,
    /** An author leaves for good, its result becomes old, and all agents restart. */
    FORGET;

    /** Returns its name in scenarios, options and reports. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

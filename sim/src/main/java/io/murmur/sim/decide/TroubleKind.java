package io.murmur.sim.decide;

import java.util.Locale;

/** A kind of trouble that {@link TroubleMix} turns into questions and faults. */
public enum TroubleKind {
    /** Some or all agents are killed and restart. */
    RESTART,
    /** Fewer than a third of the voters restart from an old backup. */
    RESTORE,
    /** A voter misses more blocks than agents retain, and is then needed for a quorum. */
    ABSENCE,
    /** The network is partitioned. */
    PARTITION,
    /** Datagrams are lost and delayed. */
    LOSS,
    /** An author cancels its question, often during a partition. */
    CANCEL,
    /** The authority names other voters. */
    REPLACE,
    /** A quorum of voters is replaced, and continues from a backup in a partition. */
    FORK,
    /** Some or all wall clocks are skewed by up to an hour. */
    CLOCK,
    /** An agent without a vote asks as fast as it can. */
    FLOOD,
    /** An author leaves permanently, its result is pruned, and all agents restart. */
    FORGET;

    /** Returns its name in scenarios, options and reports. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

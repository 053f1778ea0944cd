package io.murmur.protocol.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Scales the repetitions of all campaign tests by {@code -Dcampaign.percent}. Swarms keep their sizes. */
public final class Campaign {
    private Campaign() {}

    /** Returns how many seeds, faults or inputs to try, if a full campaign tries {@code full}. Rounds up. */
    public static int runs(int full) {
        return Math.toIntExact(Math.ceilDiv(full * Long.getLong("campaign.percent", 100), 100));
    }

    /** Skips a test whose swarm does not fit into this JVM's heap. */
    public static void assumeHeap(int gigabytes) {
        assumeTrue(
                Runtime.getRuntime().maxMemory() >= gigabytes * 1_000_000_000L,
                "skipped: it needs a heap of " + gigabytes + " GB");
    }
}

package io.murmur.protocol.testing;

/** Scales the repetitions of all campaign tests by {@code -Dcampaign.percent}. Swarms keep their sizes. */
public final class Campaign {
    private Campaign() {}

    /** Returns how many seeds, faults or inputs to try, if a full campaign tries {@code full}. Rounds up. */
    public static int runs(int full) {
        return Math.toIntExact(Math.ceilDiv(full * Long.getLong("campaign.percent", 100), 100));
    }
}

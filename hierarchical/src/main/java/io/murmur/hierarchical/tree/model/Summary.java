package io.murmur.hierarchical.tree.model;

/**
 * An aggregate over all agents below a group, including its leader. Summaries of disjoint groups combine with
 * {@link #plus}.
 *
 * @param live the members that are alive or suspect, 0 or more
 * @param groups the number of level-0 groups, 0 or more
 * @param missing the groups and units that are listed but not counted, because their leader has not reported
 * @param root the first 64 bits of the aggregating leader's swarm root hash
 * @param holders how many live agents have that root, 0..live
 * @param loads the sum of the reported loads in thousandths, 0..1,000 live. An agent's load is the fraction of its send
 *     limit that it used in the last interval
 * @param asOfMillis the time of the oldest observation, in Unix milliseconds on the observer's clock;
 *     {@link Long#MAX_VALUE} if there is none
 * @param absent whether any agent or group is unreachable and may return
 */
public record Summary(
        int live, int groups, int missing, long root, int holders, int loads, long asOfMillis, boolean absent) {
    /** The summary of no agents. */
    public static final Summary NONE = new Summary(0, 0, 0, 0, 0, 0, Long.MAX_VALUE, false);

    /** The maximum load of one agent, in thousandths. */
    public static final int LOAD_MAX = 1_000;

    public Summary {
        if (!isValid(live, groups, missing, holders, loads)) {
            throw new IllegalArgumentException("invalid summary: " + live + " live, " + holders + " holders, " + groups
                    + " groups, " + missing + " missing, loads " + loads);
        }
    }

    /** Returns whether these values form a valid summary. */
    public static boolean isValid(int live, int groups, int missing, int holders, int loads) {
        return live >= 0
                && groups >= 0
                && missing >= 0
                && holders >= 0
                && holders <= live
                && loads >= 0
                && loads <= (long) LOAD_MAX * live;
    }

    /** Combines two summaries. Only agents with the root {@code wanted} count as holders. */
    public Summary plus(Summary other, long wanted) {
        int both = sum(live, other.live);
        return new Summary(
                both,
                sum(groups, other.groups),
                sum(missing, other.missing),
                wanted,
                Math.min(both, sum(holdersOf(wanted), other.holdersOf(wanted))),
                (int) Math.min((long) LOAD_MAX * both, sum(loads, other.loads)),
                Math.min(asOfMillis, other.asOfMillis),
                absent || other.absent);
    }

    private static int sum(int one, int other) {
        return (int) Math.min(Integer.MAX_VALUE, (long) one + other);
    }

    /** Returns this summary with more missing groups. */
    public Summary plusMissing(int more) {
        return new Summary(live, groups, sum(missing, more), root, holders, loads, asOfMillis, absent || more > 0);
    }

    /** Returns this summary with one more missing group, for which nobody waits. */
    public Summary plusEphemeral() {
        return new Summary(live, groups, sum(missing, 1), root, holders, loads, asOfMillis, absent);
    }

    /** Returns this summary, with {@code absent} set if {@code other} is. */
    public Summary absentWith(boolean other) {
        return new Summary(live, groups, missing, root, holders, loads, asOfMillis, absent || other);
    }

    /** Returns this summary with its time clamped to {@code nowMillis}, to allow for clock skew. */
    public Summary clampedTo(long nowMillis) {
        return asOfMillis <= nowMillis ? this : asOf(nowMillis);
    }

    /** Returns this summary with another time. */
    public Summary asOf(long millis) {
        return new Summary(live, groups, missing, root, holders, loads, millis, absent);
    }

    private int holdersOf(long wanted) {
        return root == wanted ? holders : 0;
    }
}

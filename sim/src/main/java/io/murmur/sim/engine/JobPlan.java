package io.murmur.sim.engine;

import io.murmur.protocol.state.Limits;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/** The jobs of a scenario: members that start without a disk, live briefly and never return. */
public record JobPlan(
        @Key(value = "the jobs that start before each round; 0.2 is one a second", max = 100_000)
        double perRound,

        @Key(value = "the first round that is preceded by arrivals", max = Key.ROUNDS_MAX)
        int from,

        @Key(
                value = "the last round that is preceded by arrivals",
                follows = "from",
                max = Key.ROUNDS_MAX,
                shownDefault = "as `from`",
                example = "200")
        int to,

        @Key(value = "how long a job lives", byDefault = "300", min = 1, max = Key.ROUNDS_MAX)
        int lifetimeRounds,

        @Key(
                value = "if above `lifetimeRounds`, each lifetime is drawn uniformly between the two",
                max = Key.ROUNDS_MAX)
        int lifetimeRoundsMax,

        @Key(value = "the round before which all remaining jobs end at once; 0 for none", max = Key.ROUNDS_MAX)
        int endAt,

        @Key("the fraction of jobs that are killed; the others leave")
        double killed,

        @Key(value = "whether jobs are ephemeral members; lasting ones fail the checks if killed", byDefault = "true")
        boolean ephemeral,

        @Key("whether each job adds 1 to the counter `jobs`")
        boolean adds,

        @Key("whether their addresses follow those of the lasting agents, which gives groups that have only jobs")
        boolean apart,

        @Key(value = "how far their clocks are ahead; negative if they are behind", min = -3_600, max = 3_600)
        int clockSeconds,

        @Key(value = "their limit on entries; 0 for that of the others", max = Limits.ENTRIES_CEILING)
        int entries,

        @Key("like `network.bandwidth`, for their links only")
        int bandwidth) {
    /** No jobs. The other components are the defaults. */
    public static final JobPlan NONE = Property.defaults(JobPlan.class);

    /** The service of which every job has an instance. */
    public static final String SERVICE = "job";

    public static final String COUNTER = "jobs";

    /** The two minutes within which a swarm is promised to have forgotten a job. */
    public static final int FORGET_ROUNDS = 600;

    /** Keeps a product such as 0.1 * 30 from being rounded up to 4. */
    private static final double ROUNDING = 1e-6;

    public JobPlan {
        if (endAt > 0 && endAt <= to) {
            throw new IllegalArgumentException("jobs.endAt must be after jobs.to");
        }
    }

    public boolean isSet() {
        return perRound > 0;
    }

    /** Returns the number of jobs in the whole run. */
    public int count() {
        return startedBy(to);
    }

    /** Returns the number of jobs that have started when a round begins. */
    public int startedBy(long round) {
        return round < from ? 0 : arrivals(Math.min(round, to) - from + 1);
    }

    /** Returns the most jobs that run at once. */
    public int peak() {
        return Math.min(count(), arrivals(longestRounds()));
    }

    private int arrivals(long rounds) {
        return (int) Math.ceil(perRound * rounds - ROUNDING);
    }

    private int longestRounds() {
        return Math.max(lifetimeRounds, lifetimeRoundsMax);
    }

    /** Returns the first round after the last job has ended, or 0 if there are none. */
    public int end() {
        return isSet() ? Math.min(to + longestRounds(), endAt > 0 ? endAt : Integer.MAX_VALUE) + 1 : 0;
    }
}

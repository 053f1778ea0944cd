package io.murmur.sim.engine;

/**
 * The jobs of a scenario: members that start without a disk, live briefly and never return.
 *
 * @param perRound the jobs that start before each round, on average
 * @param from the first round that is preceded by arrivals
 * @param to the last such round
 * @param lifetimeRounds how long a job lives
 * @param lifetimeRoundsMax if above that, each lifetime is drawn between the two
 * @param endAt the round before which all remaining jobs end at once; 0 for none
 * @param killed the fraction of jobs that are killed; the others leave
 * @param ephemeral whether jobs are ephemeral members
 * @param adds whether each job adds 1 to {@link #COUNTER}
 * @param apart whether their addresses follow those of the lasting agents, instead of lying between them
 * @param clockSeconds how far their clocks are ahead; negative if they are behind
 * @param entries the entries that each is sized for; 0 for as many as a lasting agent
 * @param bandwidth the bytes that each can send in a second; 0 for as many as a lasting agent
 */
public record JobPlan(
        double perRound,
        int from,
        int to,
        int lifetimeRounds,
        int lifetimeRoundsMax,
        int endAt,
        double killed,
        boolean ephemeral,
        boolean adds,
        boolean apart,
        int clockSeconds,
        int entries,
        int bandwidth) {
    /** No jobs. The other components are the defaults. */
    public static final JobPlan NONE = new JobPlan(0, 0, 0, 300, 0, 0, 0, true, false, false, 0, 0, 0);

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

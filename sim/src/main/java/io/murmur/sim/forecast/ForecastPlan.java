package io.murmur.sim.forecast;

/**
 * The phases of a forecast, in order.
 *
 * @param restSeconds the warm-up time
 * @param idleSeconds the time during which background traffic is measured
 * @param writes the number of writes, each timed until all agents have it
 * @param deaths the number of crashes, each timed until all agents that knew the victim declare it dead
 * @param successions the number of leader crashes, each timed until a new leader has its lease; only in a tree
 */
public record ForecastPlan(int restSeconds, int idleSeconds, int writes, int deaths, int successions) {
    /** The default plan. */
    public static final ForecastPlan DEFAULT = new ForecastPlan(25, 10, 10, 3, 3);

    /** At most one agent in this many crashes per phase, so that the swarm keeps roughly its size. */
    private static final int CRASH_DIVISOR = 5;

    /** Returns this plan with its crashes capped for a swarm of the given size. The cap is at least one per phase. */
    public ForecastPlan cappedFor(int agents) {
        int max = Math.max(1, agents / CRASH_DIVISOR);
        return new ForecastPlan(restSeconds, idleSeconds, writes, Math.min(deaths, max), Math.min(successions, max));
    }
}

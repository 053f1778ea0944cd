package io.murmur.sim.forecast;

/**
 * What is done to a swarm, one thing after the other.
 *
 * @param restSeconds until it is quiet
 * @param idleSeconds for which datagrams are counted
 * @param writes that are followed until all agents hold them
 * @param deaths of agents, each followed until all that knew the agent know of it
 * @param successions deaths of leaders, each followed until another one acts; only in a tree
 */
public record ForecastPlan(int restSeconds, int idleSeconds, int writes, int deaths, int successions) {
    /** The usual programme. */
    public static final ForecastPlan USUAL = new ForecastPlan(25, 10, 10, 3, 3);

    /** The part of the agents that may die, so that the swarm stays what it was. */
    private static final int PART = 5;

    /** Returns the same with no more deaths than a swarm of that size can take, but one of each kind. */
    public ForecastPlan fitting(int agents) {
        int most = Math.max(1, agents / PART);
        return new ForecastPlan(restSeconds, idleSeconds, writes, Math.min(deaths, most), Math.min(successions, most));
    }
}

package io.murmur.sim.load;

/**
 * The load during one simulated second.
 *
 * @param second the end of that second, counted from the start of the scenario
 * @param datagramsPerAgent the datagrams sent, divided by the number of running agents
 * @param busy the fraction of the available CPU time that agents used, 0 to 1
 * @param dropped the datagrams that found their receive buffer full
 * @param lagMeanMillis the mean time for which an input waited
 * @param lagMaxMillis the longest such time
 * @param leaderless the running agents that could not reach the leader of the swarm at the end; 0 in a flat swarm
 */
public record LoadSample(
        int second,
        double datagramsPerAgent,
        double busy,
        long dropped,
        double lagMeanMillis,
        double lagMaxMillis,
        int leaderless) {}

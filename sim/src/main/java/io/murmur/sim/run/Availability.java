package io.murmur.sim.run;

/**
 * What limited CPU has cost a swarm.
 *
 * @param healthySeconds the time from which it was healthy until the run ended; -1 if it ended unhealthy
 * @param falseDeaths the agents that were declared dead while they ran
 * @param leaderlessSeconds the longest time for which an agent that once had all its leaders lacked one
 * @param electionsWon the terms that got a leader, in all groups and units
 */
public record Availability(double healthySeconds, int falseDeaths, double leaderlessSeconds, long electionsWon) {}

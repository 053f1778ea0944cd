package io.murmur.sim.run;

/**
 * What a scenario's flood achieved, and what it cost the others.
 *
 * @param acceptedPerSecond the entries of all noisy applications
 * @param lagSeconds the longest time until a write was at all agents, outside faults; in whole rounds
 */
public record FloodSummary(double acceptedPerSecond, double lagSeconds) {}

package io.murmur.sim.run;

/**
 * The rounds that an update took to reach a fraction of the live agents, or -1 if it never did.
 *
 * @param p50 half of them
 * @param p99 99 %
 * @param p9999 99.99 %
 * @param p100 all
 */
public record Rounds(long p50, long p99, long p9999, long p100) {}

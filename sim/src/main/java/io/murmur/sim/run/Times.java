package io.murmur.sim.run;

/**
 * The nanoseconds that an update took to reach a fraction of the live agents, or -1 if that is unknown or never happened.
 *
 * @param p50 half of them
 * @param p99 99 %
 * @param p9999 99.99 %
 * @param p100 all
 */
public record Times(long p50, long p99, long p9999, long p100) {
    static final Times UNKNOWN = new Times(-1, -1, -1, -1);
}

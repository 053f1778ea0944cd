package io.murmur.sim.run;

/**
 * How long an update took to reach a fraction of the live agents, in rounds or nanoseconds; -1 if it never did.
 *
 * @param p50 half of them
 * @param p99 99 %
 * @param p9999 99.99 %
 * @param p100 all
 */
public record Reach(long p50, long p99, long p9999, long p100) {
    static final Reach NEVER = new Reach(-1, -1, -1, -1);

    static Reach of(long[] byFraction) {
        return new Reach(byFraction[0], byFraction[1], byFraction[2], byFraction[3]);
    }
}

package io.murmur.sim.engine;

/** What machines have done since they were last sampled. */
public final class LoadCounters {
    private long inputs;
    private long lagNanos;
    private long lagNanosMax;
    private long busyNanos;
    private long dropped;

    /** Counts an input that waited for {@code lag} and then occupied a core for {@code busy}. */
    public void input(long lag, long busy) {
        inputs++;
        lagNanos += lag;
        lagNanosMax = Math.max(lagNanosMax, lag);
        busyNanos += busy;
    }

    /** Counts a datagram that found its receive buffer full. */
    public void drop() {
        dropped++;
    }

    public void add(LoadCounters other) {
        inputs += other.inputs;
        lagNanos += other.lagNanos;
        lagNanosMax = Math.max(lagNanosMax, other.lagNanosMax);
        busyNanos += other.busyNanos;
        dropped += other.dropped;
    }

    public long lagNanosMean() {
        return lagNanos / Math.max(1, inputs);
    }

    public long lagNanosMax() {
        return lagNanosMax;
    }

    public long busyNanos() {
        return busyNanos;
    }

    public long dropped() {
        return dropped;
    }
}

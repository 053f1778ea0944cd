package io.murmur.sidecar.os.transport;

/** Machine clocks that a test advances, suspends and steps. */
final class SteppedClocks implements MachineClocks {
    static final long SECOND = 1_000_000_000L;
    static final long BEGAN_MILLIS = 1_800_000_000_000L;

    private final boolean hasUptime;
    private long awakeNanos = 77 * SECOND;
    private long sleptNanos;
    private long wallSetNanos;
    /** How long a read of the uptime takes. */
    private long readingNanos;

    SteppedClocks(boolean hasUptime) {
        this.hasUptime = hasUptime;
    }

    void pass(long nanos) {
        awakeNanos += nanos;
    }

    void read(long nanos) {
        readingNanos = nanos;
    }

    void sleep(long nanos) {
        sleptNanos += nanos;
    }

    void set(long nanos) {
        wallSetNanos += nanos;
    }

    /** Returns the real time since boot. */
    long passedNanos() {
        return awakeNanos + sleptNanos;
    }

    @Override
    public long awakeNanos() {
        return awakeNanos;
    }

    @Override
    public long wallMillis() {
        return BEGAN_MILLIS + (passedNanos() + wallSetNanos) / 1_000_000;
    }

    /** In hundredths of a second, as Linux reports it. */
    @Override
    public long uptimeNanos() {
        long uptime = passedNanos() / 10_000_000 * 10_000_000;
        awakeNanos += readingNanos;
        return hasUptime ? uptime : UNKNOWN;
    }
}

package io.murmur.sim.recording;

/** Converts durations to the unit that reports use. */
final class Durations {
    private static final double NANOS_PER_MILLI = 1e6;

    private Durations() {}

    static double millis(long nanos) {
        return nanos / NANOS_PER_MILLI;
    }
}

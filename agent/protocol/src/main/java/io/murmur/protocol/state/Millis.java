package io.murmur.protocol.state;

/** Monotonic time is in nanoseconds, and the wall clock and versions are in milliseconds. */
public final class Millis {
    public static final long NANOS_PER_MILLI = 1_000_000L;

    private Millis() {}
}

package io.murmur.protocol.host;

/**
 * Encodes timer tokens. The top byte is the kind; the rest is a generation number, the <i>turn</i>. A component
 * invalidates its outstanding timers by advancing its turn.
 */
public final class Timer {
    public static final int ROUND = 1;
    public static final int PROBE = 2;
    public static final int PROBE_TIMEOUT = 3;
    public static final int SUSPICION = 4;
    public static final int JOIN = 5;
    public static final int HEAL = 6;
    public static final int LEAVE = 7;
    public static final int DUPLICATE = 8;
    public static final int EXPIRY = 9;
    public static final int CONTENT = 10;
    public static final int REJOIN = 13;
    public static final int REGISTRATION = 14;
    public static final int ARRIVALS = 15;
    public static final int CALLS = 16;
    public static final int AWAITED = 17;
    public static final int ADDRESS = 18;
    public static final int RELAY = 19;
    public static final int DETOURS = 20;
    public static final int HANDOVER = 21;
    public static final int WRITE_WINDOW = 22;
    public static final int COPY = 23;
    /** The first kind that belongs to the agent's {@link Extension}. */
    public static final int EXTENSION = 64;

    private static final int KIND_SHIFT = 56;
    private static final long TURN_MASK = (1L << KIND_SHIFT) - 1;

    private Timer() {}

    public static long token(int kind, long turn) {
        return ((long) kind << KIND_SHIFT) | (turn & TURN_MASK);
    }

    public static int kind(long token) {
        return (int) (token >>> KIND_SHIFT);
    }

    public static long turn(long token) {
        return token & TURN_MASK;
    }
}

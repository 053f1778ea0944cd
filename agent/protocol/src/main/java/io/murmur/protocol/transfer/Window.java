package io.murmur.protocol.transfer;

/**
 * The congestion window for one source, in parts. It follows the queuing delay, which is a part's round trip less the
 * shortest one, so heartbeats wait little on a slow link. Loss without a queue is probably random, and costs less.
 */
final class Window {
    /** The response to one Fetch. */
    static final int MIN = 8;

    static final int MAX = 256;

    /** A third of a probe's timeout. */
    static final long TARGET_NANOS = 50_000_000;

    /** Below this round trip, a path holds few parts, and the others would wait in the socket. */
    private static final long NEAR_NANOS = 4_000_000;

    private static final int NEAR_MAX = 64;
    private static final int RANDOM_LOSS_MIN = 32;

    /** A window starts over this often, which empties the queue, and so finds a changed round trip. */
    private static final long LIFETIME_NANOS = 10_000_000_000L;

    double size = MIN;
    int inFlight;

    /** Whether a request waits for room. A window grows only then, because it is otherwise untested. */
    boolean full;

    /** Whether a request has timed out since the last part arrived. */
    boolean silent;

    long heardNanos = Long.MIN_VALUE;

    /** The latest round trip, or 0. */
    long roundTripNanos;

    private long shortestNanos = Long.MAX_VALUE;
    private long startedNanos = Long.MIN_VALUE / 2;

    /** Triples the window in each round trip until the first sign of a limit, and then adds a quarter. */
    private double gain;

    void restartIfOld(long nowNanos) {
        if (nowNanos - startedNanos >= LIFETIME_NANOS) {
            startedNanos = nowNanos;
            shortestNanos = Long.MAX_VALUE;
            size = MIN;
            gain = 2;
        }
    }

    boolean isNear() {
        return shortestNanos < NEAR_NANOS;
    }

    /** Handles a part that was requested only once. */
    void onRoundTrip(long sentNanos, long nowNanos) {
        roundTripNanos = nowNanos - sentNanos;
        if (sentNanos >= startedNanos) {
            shortestNanos = Math.min(shortestNanos, roundTripNanos);
            double room = 1 - (double) (roundTripNanos - shortestNanos) / TARGET_NANOS;
            gain = room < 0 ? 0.25 : gain;
            // a quarter of a small window would take many round trips to admit a second request
            double change =
                    room < 0 ? Math.max(room, -0.5) : full || size < 2 * MIN ? Math.max(gain, MIN / size) * room : 0;
            size = Math.clamp(size + change, MIN, isNear() ? NEAR_MAX : MAX);
        }
    }

    /** @param sizeThen the size when the parts were requested, so that one overflow halves the window only once */
    void onLoss(int parts, double sizeThen) {
        boolean queued = roundTripNanos - shortestNanos > TARGET_NANOS / 2;
        size = Math.clamp(queued ? sizeThen / 2 : Math.max(RANDOM_LOSS_MIN, size - 2 * parts), MIN, size);
        gain = 0.25;
    }
}

package io.murmur.protocol.gossip;

import io.murmur.protocol.wire.Bytes;

/**
 * Reassembles a payload that spans several datagrams. Parts are requested a window at a time and accepted in any order.
 * The request is retried after a timeout without progress.
 */
final class Reassembly {
    /** The number of parts per request. */
    static final int WINDOW = 8;
    /** The length of a part in bytes, which fits in any datagram. */
    static final int PART_BYTES = 1_000;

    /** The maximum number of windows that are requested at once. */
    static final int WINDOWS_MAX = Long.SIZE / WINDOW;

    private static final int ATTEMPTS_MAX = 8;

    private final byte[] bytes;
    private int received;
    /** Bit i is set if the part i positions after {@link #received} has arrived. */
    private long outOfOrder;

    private int windows = 1;
    private int windowEnd;
    private int attempts;
    private long progressNanos;

    /** @param requested the number of parts already requested */
    Reassembly(int total, int requested, long nowNanos) {
        bytes = new byte[total];
        windowEnd = Math.min(total, requested * PART_BYTES);
        progressNanos = nowNanos;
    }

    int total() {
        return bytes.length;
    }

    /** Returns the offset of the first missing part. */
    int received() {
        return received;
    }

    boolean isComplete() {
        return received == bytes.length;
    }

    /** Stores a part. Returns whether it completed the window, so that the next one should be requested. */
    boolean accept(int offset, Bytes part, long nowNanos) {
        int ahead = offset - received;
        boolean expectedLength = part.length() == Math.min(PART_BYTES, bytes.length - offset);
        if (ahead < 0 || ahead % PART_BYTES != 0 || offset >= windowEnd || !expectedLength) {
            return false;
        }
        long bit = 1L << (ahead / PART_BYTES);
        if ((outOfOrder & bit) != 0) {
            return false;
        }
        part.copyTo(bytes, offset);
        outOfOrder |= bit;
        progressNanos = nowNanos;
        if (ahead > 0) {
            return false;
        }
        advance();
        attempts = 0;
        return completesWindow();
    }

    private void advance() {
        while ((outOfOrder & 1) != 0) {
            received = Math.min(received + PART_BYTES, bytes.length);
            outOfOrder >>>= 1;
        }
    }

    private boolean completesWindow() {
        boolean completes = received >= windowEnd && !isComplete();
        if (completes) {
            openWindow();
        }
        return completes;
    }

    private void openWindow() {
        windowEnd = (int) Math.min(received + (long) windows * WINDOW * PART_BYTES, bytes.length);
    }

    /** Doubles the windows to request next, up to a maximum, and returns where they end. A timeout goes back to one. */
    int widen(int max) {
        windows = Math.clamp(max, 1, Math.min(2 * windows, WINDOWS_MAX));
        openWindow();
        return windowEnd;
    }

    /** Returns whether a retry is due, and if so counts the attempt. */
    boolean stalled(long nowNanos, long timeoutNanos) {
        boolean timedOut = timeoutElapsed(nowNanos, timeoutNanos);
        attempts += timedOut ? 1 : 0;
        return timedOut;
    }

    /** Returns whether the timeout has elapsed without progress, and if so restarts it. Counts no attempt. */
    boolean timeoutElapsed(long nowNanos, long timeoutNanos) {
        if (nowNanos - progressNanos < timeoutNanos) {
            return false;
        }
        restartTimeout(nowNanos);
        return true;
    }

    /** Restarts the timeout, for a request from the first missing part. */
    void restartTimeout(long nowNanos) {
        progressNanos = nowNanos;
        windows = 1;
        openWindow();
    }

    /** Returns whether all retries are used up. */
    boolean exhausted() {
        return attempts > ATTEMPTS_MAX;
    }

    /** Returns the payload without copying it. The first {@link #received} bytes do not change. */
    Bytes bytes() {
        return Bytes.of(bytes);
    }
}

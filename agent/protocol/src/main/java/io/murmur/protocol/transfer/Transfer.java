package io.murmur.protocol.transfer;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;

/**
 * Receives one payload: requests its parts as the source's {@link Window} allows, and again if they are lost. A part is
 * lost once a later one has clearly overtaken it, or after a timeout. Subclasses supply the messages.
 */
public abstract class Transfer {
    private static final long REORDERING_NANOS = Window.TARGET_NANOS / 2;

    public final Reassembly assembly;

    /** The consecutive timeouts during which the source sent nothing. */
    public int timeouts;

    /** While set, nothing is requested. */
    public boolean paused;

    Window window = new Window();
    long turn;

    private final int unit;
    private final BitSet toRequest = new BitSet();

    /** The parts whose round trip is ambiguous (Karn's algorithm). */
    private final BitSet repeated = new BitSet();

    private final Queue<Request> inFlight = new ArrayDeque<>(2);

    /** Whether the source has yet to show that it has the next parts. */
    private boolean probing;

    private long progressNanos = Long.MIN_VALUE;

    private static final class Request {
        int first;
        long sentNanos;
        double windowSize;

        /** Bit i is set while part {@code first + i} is awaited. */
        long bits;

        /** What it takes of the window beyond those parts. */
        int extra;
    }

    /**
     * Creates a transfer.
     *
     * @param unit how many consecutive parts a source sends for each one that is named. One lost part can therefore
     *     cost that many
     */
    protected Transfer(Reassembly assembly, int unit) {
        this.assembly = assembly;
        this.unit = unit;
        toRequest.or(assembly.missing);
    }

    /** Sends a request that names part {@code first + i} for each bit i. */
    protected abstract void send(int first, long bits);

    /** Continues with a source, which may be the same. */
    public void use(Windows windows, Address source) {
        inFlight.forEach(request -> release(request, request.bits, true));
        inFlight.clear();
        window = windows.of(source);
        timeouts = 0;
        probing = true;
    }

    /** Awaits the first parts, which the source sends whatever the window. */
    protected void expect(int parts, long nowNanos) {
        var _ = take(parts, nowNanos);
        inFlight.element().extra = -parts;
        repeated.set(0, parts);
        probing = false;
    }

    /** Discards all parts. Call {@link #use} next. */
    public void discard() {
        assembly.missing.set(0, assembly.parts);
        toRequest.or(assembly.missing);
    }

    /** Stores a part. Returns whether it was missing. */
    public boolean accept(int offset, Bytes part, long nowNanos) {
        if (!assembly.accept(offset, part)) {
            return false;
        }
        int index = offset / assembly.partBytes;
        toRequest.clear(index);
        long overtakenNanos = Long.MIN_VALUE;
        for (Request request : inFlight) {
            long bit = Long.lowestOneBit(from(index, request)) & request.bits;
            request.bits &= ~bit;
            if (bit != 0 && !repeated.get(index)) {
                window.onRoundTrip(request.sentNanos, nowNanos);
                overtakenNanos = request.sentNanos - REORDERING_NANOS;
            }
        }
        inFlight.removeIf(request -> request.bits == 0);
        while (isAwaiting() && inFlight.element().sentNanos < overtakenNanos) {
            lose(inFlight.remove());
        }
        progressNanos = nowNanos;
        window.heardNanos = nowNanos;
        window.silent = false;
        probing = false;
        timeouts = 0;
        return true;
    }

    /** Pauses, because the source has yet to receive the parts from this offset on. They do not count as lost. */
    public void postpone(int offset) {
        for (Request request : inFlight) {
            release(request, request.bits & from(offset / assembly.partBytes, request), false);
        }
        inFlight.removeIf(request -> request.bits == 0);
        window.silent = false;
        paused = true;
        probing = true;
        timeouts = 0;
    }

    /** Returns a mask of a request's parts from an index on, or 0 if the index is outside it. */
    private static long from(int index, Request request) {
        return index >= request.first && index < request.first + Long.SIZE ? -1L << (index - request.first) : 0;
    }

    public boolean isAwaiting() {
        return !inFlight.isEmpty();
    }

    /** Returns when {@link #expire} has work, while the transfer {@link #isAwaiting}. */
    public long dueNanos(long timeoutNanos) {
        long sentNanos = inFlight.element().sentNanos;
        return progressNanos > sentNanos && window.roundTripNanos > 0
                ? progressNanos + window.roundTripNanos + Window.TARGET_NANOS
                : Math.max(sentNanos, progressNanos) + Math.max(timeoutNanos, 2 * window.roundTripNanos);
    }

    /** Counts the overdue parts as lost. Returns whether the source has been silent for the timeout. */
    public boolean expire(long nowNanos, long timeoutNanos) {
        boolean silent = false;
        while (isAwaiting() && dueNanos(timeoutNanos) <= nowNanos) {
            Request request = inFlight.remove();
            silent |= progressNanos <= request.sentNanos;
            window.silent |= window.heardNanos <= request.sentNanos;
            lose(request);
        }
        timeouts += silent ? 1 : 0;
        return silent;
    }

    private void lose(Request request) {
        window.onLoss(Long.bitCount(request.bits), request.windowSize);
        release(request, request.bits, true);
    }

    private void release(Request request, long bits, boolean mayArrive) {
        for (long left = bits; left != 0; left &= left - 1) {
            int index = request.first + Long.numberOfTrailingZeros(left);
            toRequest.set(index);
            repeated.set(index, mayArrive || repeated.get(index));
        }
        request.bits &= ~bits;
    }

    /** A source that has stopped sending gets one request at a time, which holds up no other transfer. */
    private boolean isStalled() {
        return timeouts > 0 || window.silent;
    }

    int partsInFlight() {
        int parts = 0;
        for (Request request : inFlight) {
            parts += Math.max(0, Long.bitCount(request.bits) + request.extra);
        }
        return isStalled() ? 0 : parts;
    }

    boolean mayRequest() {
        return !paused && !window.full && !toRequest.isEmpty() && !(isAwaiting() && (probing || isStalled()));
    }

    /** A large window takes larger requests, which saves datagrams. */
    int partsToRequest() {
        int parts = probing || isStalled() ? unit : window.size < 4 * Window.MIN ? Window.MIN : 2 * Window.MIN;
        return Math.min(parts, assembly.parts - toRequest.nextSetBit(0));
    }

    void request(int parts, long nowNanos) {
        send(toRequest.nextSetBit(0), take(parts, nowNanos));
    }

    /** Puts the first parts to request in flight. Returns the bits that name them. */
    private long take(int parts, long nowNanos) {
        Request request = new Request();
        request.first = toRequest.nextSetBit(0);
        request.sentNanos = nowNanos;
        request.windowSize = window.size;
        long named = 0;
        int sent = 0;
        for (int at = request.first;
                at >= 0 && at + unit <= request.first + Long.SIZE && sent < parts;
                at = toRequest.nextSetBit(at)) {
            named |= 1L << (at - request.first);
            for (int part = at; part < Math.min(at + unit, assembly.parts); part++, sent++) {
                request.bits |= toRequest.get(part) ? 1L << (part - request.first) : 0;
                toRequest.clear(part);
            }
        }
        request.extra = sent - Long.bitCount(request.bits);
        inFlight.add(request);
        return named;
    }
}

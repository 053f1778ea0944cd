package io.murmur.sidecar.host.node;

import io.murmur.sidecar.os.transport.DatagramPort;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates how long each input has waited for the agent. A socket does not date its datagrams, but a late timer shows
 * that the event loop has stalled. The datagrams that were queued by then may have waited as long. Confined to the
 * event loop unless noted.
 */
final class InputLag {
    /** Shorter delays of timers are the scheduler's usual ones. */
    private static final long STALL_NANOS_MIN = 10_000_000L;

    /** A flood may keep the socket from ever being empty, and must not make all datagrams stale for ever. */
    private static final int BACKLOG_TURNS_MAX = 64;

    /** An input that has waited this long in a queue counts as a stall too. Writers' windows keep the wait shorter. */
    private static final long BACKLOG_NANOS_MIN = 2_000_000_000L;

    private static final long UNKNOWN = -1;

    private final EventLoop loop;
    private final AtomicLong peakNanos = new AtomicLong();
    private long currentNanos;

    /** The stall whose backlog is still being read, or 0. */
    private long stallNanos;

    private int turns;
    private int datagramsOfTurn;

    InputLag(EventLoop loop) {
        this.loop = loop;
    }

    /** Returns the lag of the current input. */
    long nanos() {
        return currentNanos;
    }

    /** Sets the lag of the next input. */
    void nanos(long lagNanos) {
        currentNanos = lagNanos;
        if (lagNanos >= BACKLOG_NANOS_MIN) {
            peakNanos.accumulateAndGet(lagNanos, Math::max);
        }
    }

    /** Records that a timer is this late, and returns the lag of a datagram that is read now. */
    long onOverdue(long lateNanos) {
        if (lateNanos >= STALL_NANOS_MIN) {
            if (stallNanos == 0) {
                turns = 0;
                afterNextRead();
            }
            stallNanos = Math.max(stallNanos, lateNanos);
            peakNanos.accumulateAndGet(lateNanos, Math::max);
        } else if (peakNanos.get() == UNKNOWN) {
            peakNanos.set(0);
        }
        return stallNanos;
    }

    void onDatagram() {
        datagramsOfTurn++;
    }

    /** A plain task would run before the event loop polls the socket; a timer runs after it. */
    private void afterNextRead() {
        datagramsOfTurn = 0;
        var _ = loop.schedule(this::endStall, 0, TimeUnit.NANOSECONDS);
    }

    private void endStall() {
        if (datagramsOfTurn >= DatagramPort.READS_MAX && ++turns < BACKLOG_TURNS_MAX) {
            afterNextRead();
        } else {
            stallNanos = 0;
        }
    }

    /** Returns the longest stall since the last call, or -1 if no input has run, as in mid-stall. Thread-safe. */
    long takePeakNanos() {
        return peakNanos.getAndSet(UNKNOWN);
    }
}

package io.murmur.sidecar.os.transport;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One agent's timers: a binary heap of deadlines and tokens in two arrays, with a single event loop timer for the
 * earliest. The kernel sets many short timers and never cancels one, so a timer must not allocate. Confined to the
 * event loop.
 */
public final class LoopTimers {
    /** Timers due within this time of each other share one event loop timer. */
    private static final long SLACK_NANOS = 20_000;

    /** Long timers fire at multiples of this, so that the agents of a shared event loop wake it together. */
    private static final long GRID_NANOS = 16_000_000L;

    private static final long LONG_NANOS = 16 * GRID_NANOS;

    private static final long NEVER = Long.MAX_VALUE - 2 * SLACK_NANOS;

    /** The longest wait, since the event loop's clock misses a suspend. Probes normally wake the loop sooner. */
    private static final long WAIT_NANOS_MAX = 1_500_000_000L;

    private final EventLoop loop;
    private final LongSupplier clock;
    private final Target fire;
    private final Runnable afterwards;
    private long[] deadlines = new long[16];
    private long[] tokens = new long[16];
    private int size;
    private long armedNanos = Long.MAX_VALUE;
    private @Nullable Future<?> armed;
    private boolean stopped;

    /** Handles the timers. */
    @FunctionalInterface
    public interface Target {
        /** Handles a timer that was due {@code lateNanos} ago. */
        void fire(long token, long lateNanos);
    }

    /**
     * Creates an empty heap.
     *
     * @param fire called for each timer that is due
     * @param afterwards called once after each batch of such calls, and at least every 1.5 s
     */
    public LoopTimers(EventLoop loop, LongSupplier clock, Target fire, Runnable afterwards) {
        this.loop = loop;
        this.clock = clock;
        this.fire = fire;
        this.afterwards = afterwards;
    }

    /** Fires the token after {@code delayNanos}, which must not be negative. */
    public void add(long delayNanos, long token) {
        long deadline = clock.getAsLong() + delayNanos;
        push(delayNanos < LONG_NANOS ? deadline : Math.ceilDiv(deadline, GRID_NANOS) * GRID_NANOS, token);
        arm();
    }

    /** Returns how long the earliest timer has been due, or 0. */
    public long overdueNanos(long nowNanos) {
        return size == 0 ? 0 : Math.max(0, nowNanos - deadlines[0]);
    }

    /** Cancels all timers, and ignores new ones. */
    public void stop() {
        stopped = true;
        clear();
    }

    /** Cancels the pending timers. */
    public void clear() {
        size = 0;
        disarm();
    }

    /** Rearms the earliest timer after a suspend, during which the event loop's clock stood still. */
    public void wake() {
        disarm();
        arm();
    }

    private void arm() {
        long earliest = size == 0 ? NEVER : deadlines[0];
        if (stopped || earliest + SLACK_NANOS >= armedNanos) {
            return;
        }
        disarm();
        long now = clock.getAsLong();
        long delay = Math.clamp(earliest - now, 0, WAIT_NANOS_MAX);
        armedNanos = Math.min(earliest, now + delay);
        armed = loop.schedule(this::fireDue, delay, TimeUnit.NANOSECONDS);
    }

    private void disarm() {
        if (armed != null) {
            armed.cancel(false);
            armed = null;
        }
        armedNanos = Long.MAX_VALUE;
    }

    private void fireDue() {
        armed = null;
        // timers added by the callbacks must not each rearm the event loop timer
        armedNanos = Long.MIN_VALUE;
        long now = clock.getAsLong();
        long until = now + SLACK_NANOS;
        while (size > 0 && deadlines[0] <= until) {
            long lateNanos = Math.max(0, now - deadlines[0]);
            fire.fire(pop(), lateNanos);
        }
        armedNanos = Long.MAX_VALUE;
        arm();
        afterwards.run();
    }

    private void push(long deadline, long token) {
        if (size == deadlines.length) {
            deadlines = Arrays.copyOf(deadlines, 2 * size);
            tokens = Arrays.copyOf(tokens, 2 * size);
        }
        int index = size++;
        while (index > 0 && deadlines[(index - 1) / 2] > deadline) {
            move((index - 1) / 2, index);
            index = (index - 1) / 2;
        }
        deadlines[index] = deadline;
        tokens[index] = token;
    }

    private long pop() {
        long token = tokens[0];
        size--;
        long deadline = deadlines[size];
        long last = tokens[size];
        int index = 0;
        for (int child = 1; child < size; child = 2 * index + 1) {
            if (child + 1 < size && deadlines[child + 1] < deadlines[child]) {
                child++;
            }
            if (deadlines[child] >= deadline) {
                break;
            }
            move(child, index);
            index = child;
        }
        deadlines[index] = deadline;
        tokens[index] = last;
        return token;
    }

    private void move(int from, int to) {
        deadlines[to] = deadlines[from];
        tokens[to] = tokens[from];
    }
}

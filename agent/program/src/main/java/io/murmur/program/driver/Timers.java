package io.murmur.program.driver;

import io.murmur.program.Context;
import io.murmur.protocol.host.Timer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A program's named timers, multiplexed on one timer of the host. A host cannot cancel its timers, so that one is never
 * set far ahead: superseded ones then expire instead of accumulating.
 */
final class Timers {
    /** The kind of the driver's tokens, which no kernel uses. */
    static final int KIND = 127;

    private static final long NEVER = Long.MAX_VALUE;
    private static final long AHEAD_NANOS_MAX = 10_000_000_000L;
    private static final Duration DELAY_MIN = Duration.ofMillis(1);
    private static final Duration DELAY_MAX = Duration.ofDays(3_650);

    /** The head of a list in order of deadlines. Most programs have a few timers, and a simulation a million lists. */
    private @Nullable Pending first;

    private long wakeNanos = NEVER;
    private int turn;

    private static final class Pending {
        final String name;
        /** 0 for a timer that fires once. */
        final long periodNanos;

        long dueNanos;
        boolean firing;

        @Nullable
        Pending next;

        Pending(String name, long dueNanos, long periodNanos) {
            this.name = name;
            this.dueNanos = dueNanos;
            this.periodNanos = periodNanos;
        }
    }

    void set(String name, long nowNanos, Duration delay, boolean repeats) {
        if (delay.isNegative() || delay.compareTo(DELAY_MAX) > 0) {
            throw new IllegalArgumentException("the timer " + name + " must be 0 to 10 years ahead, not " + delay);
        }
        if (cancel(name) >= Context.NAMES_MAX) {
            throw new IllegalArgumentException("a program has at most " + Context.NAMES_MAX + " timers");
        }
        long nanos = Math.max(DELAY_MIN.toNanos(), delay.toNanos());
        insert(new Pending(name, nowNanos + nanos, repeats ? nanos : 0));
    }

    /** Removes a timer, and returns the number of others. */
    int cancel(String name) {
        int others = 0;
        Pending previous = null;
        for (Pending timer = first; timer != null; timer = timer.next) {
            if (!timer.name.equals(name)) {
                others++;
                previous = timer;
            } else if (previous == null) {
                first = timer.next;
            } else {
                previous.next = timer.next;
            }
        }
        return others;
    }

    private void insert(Pending timer) {
        Pending previous = null;
        Pending next = first;
        while (next != null && next.dueNanos <= timer.dueNanos) {
            previous = next;
            next = next.next;
        }
        timer.next = next;
        if (previous == null) {
            first = timer;
        } else {
            previous.next = timer;
        }
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Handles the host's timer. Returns the time up to which timers are due, which is later if the host is early. */
    long wake(long nowNanos, long token) {
        if (token != token() || wakeNanos == NEVER) {
            return nowNanos;
        }
        long dueNanos = Math.max(nowNanos, wakeNanos);
        wakeNanos = NEVER;
        return dueNanos;
    }

    /** Selects the timers that {@link #poll} returns. */
    void markDue(long untilNanos) {
        for (Pending timer = first; timer != null && timer.dueNanos <= untilNanos; timer = timer.next) {
            timer.firing = true;
        }
    }

    /** Returns the name of the earliest selected timer, and removes or repeats it. Returns null if there is none. */
    @Nullable
    String poll(long untilNanos) {
        Pending timer = first;
        while (timer != null && !timer.firing && timer.dueNanos <= untilNanos) {
            timer = timer.next;
        }
        if (timer == null || !timer.firing) {
            return null;
        }
        timer.firing = false;
        int _ = cancel(timer.name);
        if (timer.periodNanos > 0) {
            timer.dueNanos += ((untilNanos - timer.dueNanos) / timer.periodNanos + 1) * timer.periodNanos;
            insert(timer);
        }
        return timer.name;
    }

    /** Ensures that the host's timer fires by the earliest deadline, and by {@code latestNanos} unless that is never. */
    void arm(ProgramHost host, long nowNanos, long latestNanos) {
        long dueNanos = Math.min(latestNanos, first == null ? NEVER : first.dueNanos);
        if (dueNanos < wakeNanos && wakeNanos > nowNanos) {
            wakeNanos = Math.clamp(dueNanos, nowNanos, nowNanos + AHEAD_NANOS_MAX);
            turn++;
            host.schedule(wakeNanos - nowNanos, token());
        }
    }

    private long token() {
        return Timer.token(KIND, Integer.toUnsignedLong(turn));
    }
}

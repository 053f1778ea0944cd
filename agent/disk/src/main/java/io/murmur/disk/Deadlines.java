package io.murmur.disk;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Reports when a period has passed since a stored time. Only the wall clock spans restarts and suspends, but it may be
 * set back, so the monotonic clock also counts from the first check of each time. A time that is then in the future
 * counts as age, because the clock may have been wrong. Not thread-safe.
 */
public final class Deadlines {
    private final long periodMillis;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    /** By the stored time. */
    private final Map<Long, Long> dueNanos = new HashMap<>();

    public Deadlines(Duration period) {
        this(period, InstantSource.system(), System::nanoTime);
    }

    public Deadlines(Duration period, InstantSource clock, LongSupplier nanoTime) {
        this.periodMillis = period.toMillis();
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    public boolean isDue(long sinceMillis) {
        return leftMillis(sinceMillis) <= 0;
    }

    /** Returns the rest of the period that began at a time in Unix milliseconds. */
    public long leftMillis(long sinceMillis) {
        long now = nanoTime.getAsLong();
        long ageMillis = clock.millis() - sinceMillis;
        Long due = dueNanos.get(sinceMillis);
        if (due != null) {
            return Math.min(periodMillis - ageMillis, TimeUnit.NANOSECONDS.toMillis(due - now));
        }
        long leftMillis = Math.max(0, periodMillis - Math.abs(ageMillis));
        dueNanos.values().removeIf(old -> TimeUnit.NANOSECONDS.toMillis(now - old) > periodMillis);
        dueNanos.put(sinceMillis, now + TimeUnit.MILLISECONDS.toNanos(leftMillis));
        return leftMillis;
    }
}

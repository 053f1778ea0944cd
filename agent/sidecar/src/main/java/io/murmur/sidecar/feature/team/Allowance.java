package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.ApiException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What this gateway may still give one team of one resource. Gateways do not coordinate, and each could give away all
 * that remains. So each takes only its part of a tenth of the limit before it measures again, which bounds the excess
 * however old a measurement is. Thread-safe.
 */
final class Allowance {
    private static final int EXCESS_DIVISOR = 10;

    /** Measuring takes at most a tenth of the time, however often a team at its limit asks. */
    private static final int PAUSE_FACTOR = 9;

    private final SharedRun<Use> measurement;
    private final SharedRun.Task<Use> measure;
    private final IntSupplier gateways;
    private Use use = new Use(0, 0);
    private long measuredNanos = System.nanoTime() - TimeUnit.DAYS.toNanos(1);
    private long pauseNanos;

    /** What was granted and is not in {@link #use}, and the part of that whose requests are still running. */
    private long granted;

    private long running;

    /** @param remark completes a refusal; may be empty */
    record Use(long used, long limit, String remark) {
        Use(long used, long limit) {
            this(used, limit, "");
        }
    }

    Allowance(SharedRun.Task<Use> measure, IntSupplier gateways) {
        this.measure = measure;
        this.gateways = gateways;
        this.measurement = new SharedRun<>(this::measure);
    }

    /** Grants an amount, which {@link #settle} must follow. Returns null, or else the use that it does not fit beside. */
    @Nullable
    Use take(long amount) throws ApiException {
        int count = gateways.getAsInt();
        for (boolean fresh = false; ; fresh = true) {
            synchronized (this) {
                long left = use.limit - use.used;
                long excess = use.limit / EXCESS_DIVISOR;
                long share = Math.min(left, (fresh ? left + excess : excess) / count);
                if (granted + amount <= share) {
                    granted += amount;
                    running += amount;
                    return null;
                }
                if (fresh && (amount > share || granted + amount > left)) {
                    return use;
                }
            }
            var _ = measurement.get();
        }
    }

    /** Notes that a request has ended, so that the next measurement includes what it took. */
    synchronized void settle(long amount) {
        running -= amount;
    }

    synchronized boolean isInUse() {
        return running > 0;
    }

    /** Returns a measurement that is at most so old. */
    Use recent(Duration age) throws ApiException {
        synchronized (this) {
            if (System.nanoTime() - measuredNanos < age.toNanos()) {
                return use;
            }
        }
        return measurement.get();
    }

    private Use measure() throws ApiException {
        LockSupport.parkNanos(untilDueNanos());
        long startNanos = System.nanoTime();
        long settled;
        synchronized (this) {
            settled = granted - running;
        }
        Use next = measure.run();
        synchronized (this) {
            use = next;
            granted -= settled;
            measuredNanos = System.nanoTime();
            pauseNanos = Math.clamp(PAUSE_FACTOR * (measuredNanos - startNanos), 5_000_000, 1_000_000_000);
        }
        return next;
    }

    private synchronized long untilDueNanos() {
        return measuredNanos + pauseNanos - System.nanoTime();
    }
}

package io.murmur.client.lock;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a session's holder can rely on its lock. All times are {@link System#nanoTime} values. The ledger
 * keeps a session for at least one TTL after a successful renewal was sent, and the lease lasts two thirds of that.
 */
final class Lease {
    private final long lengthNanos;
    private long sentNanos;
    private boolean isRunning;
    private String lastFailure = "";
    private @Nullable String loss;

    /** @param sentNanos when the request that opened the session was sent */
    Lease(Duration ttl, long sentNanos) {
        this.lengthNanos = ttl.toNanos() / 3 * 2;
        this.sentNanos = sentNanos;
    }

    /** Starts the lease when the lock is acquired. Before that, a late renewal does no harm. */
    synchronized void start() {
        isRunning = true;
    }

    /** Ends the lease, after which it cannot be lost. */
    synchronized void stop(long nowNanos) {
        expire(nowNanos);
        isRunning = false;
    }

    /** Records a successful renewal. Responses may arrive in any order. */
    synchronized void renewed(long sentNanos, long nowNanos) {
        expire(nowNanos);
        if (sentNanos - this.sentNanos > 0) {
            this.sentNanos = sentNanos;
            lastFailure = "";
        }
    }

    /** Records a failed renewal. A later one may still succeed in time. */
    synchronized void failed(String reason) {
        lastFailure = ": " + reason;
    }

    /** Records that the ledger no longer renews the session. */
    synchronized void revoked() {
        if (isRunning && loss == null) {
            loss = "its session was revoked or has expired";
        }
    }

    /** Returns the time until the lease ends unless it is renewed. It may be negative. */
    synchronized long leftNanos(long nowNanos) {
        return sentNanos + lengthNanos - nowNanos;
    }

    /** Returns why the lease is lost, or empty. */
    synchronized Optional<String> loss(long nowNanos) {
        expire(nowNanos);
        return Optional.ofNullable(loss);
    }

    private void expire(long nowNanos) {
        if (isRunning && loss == null && leftNanos(nowNanos) <= 0) {
            loss = "its session was not renewed in time" + lastFailure;
        }
    }
}

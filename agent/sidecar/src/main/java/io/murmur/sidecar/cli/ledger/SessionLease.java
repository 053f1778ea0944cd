package io.murmur.sidecar.cli.ledger;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How long a session's holder can rely on its locks. All times are values of {@link System#nanoTime}.
 *
 * <p>The ledger keeps a session for at least its ttl from the moment at which a successful renewal was sent. After two thirds of
 * that time the lease is lost for good. Work then has a quarter of the ttl to stop. The last twelfth is left for killing it, and
 * for clocks that run at different speeds.
 */
final class SessionLease {
    private final long ttlNanos;
    private long sentNanos;
    private String lastFailure = "";
    private @Nullable String loss;
    private long lostNanos;

    SessionLease(Duration ttl, long sentNanos) {
        this.ttlNanos = ttl.toNanos();
        this.sentNanos = sentNanos;
    }

    long ttlNanos() {
        return ttlNanos;
    }

    /** Records a successful renewal. Responses may arrive in any order. */
    synchronized void renewed(long sentNanos, long nowNanos) {
        if (loss(nowNanos).isEmpty() && sentNanos - this.sentNanos > 0) {
            this.sentNanos = sentNanos;
            lastFailure = "";
        }
    }

    /** Records a failed renewal. A later one may still succeed in time. */
    synchronized void failed(String reason) {
        lastFailure = ": " + reason;
    }

    synchronized void revoked(String reason, long nowNanos) {
        if (loss(nowNanos).isEmpty()) {
            loss = reason;
            lostNanos = nowNanos;
        }
    }

    /** Returns why the lease is lost, if it is. */
    synchronized Optional<String> loss(long nowNanos) {
        if (loss == null && nowNanos - renewByNanos() >= 0) {
            loss = "the session was not renewed in time" + lastFailure;
            lostNanos = renewByNanos();
        }
        return Optional.ofNullable(loss);
    }

    /** Returns when work under the lock must be killed, unless the lease is renewed. */
    synchronized long killNanos() {
        return (loss == null ? renewByNanos() : lostNanos) + ttlNanos / 4;
    }

    /** Returns whether the lock may have another holder. */
    synchronized boolean hasExpired(long nowNanos) {
        return nowNanos - sentNanos >= ttlNanos;
    }

    private long renewByNanos() {
        return sentNanos + ttlNanos / 3 * 2;
    }
}

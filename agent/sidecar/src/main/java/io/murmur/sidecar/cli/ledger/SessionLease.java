package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.os.process.CommandSupervisor;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long a session's holder can rely on its locks. All times are {@link System#nanoTime} values.
 *
 * <p>The ledger keeps a session for at least one TTL after a successful renewal was sent. After two thirds of the TTL
 * the lease is irrevocably lost, and work has a quarter of the TTL to stop. The last twelfth is a margin for killing
 * it, and for clock drift.
 */
final class SessionLease implements CommandSupervisor.Lease {
    private final long ttlNanos;
    private long sentNanos;
    private String lastFailure = "";
    private @Nullable String loss;
    private long lostNanos;

    SessionLease(Duration ttl, long sentNanos) {
        this.ttlNanos = ttl.toNanos();
        this.sentNanos = sentNanos;
    }

    @Override
    public long ttlNanos() {
        return ttlNanos;
    }

    @Override
    public boolean awaitsStop() {
        return true;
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

    /** Returns why the lease is lost, or empty if it is still held. */
    @Override
    public synchronized Optional<String> loss(long nowNanos) {
        if (loss == null && nowNanos - renewByNanos() >= 0) {
            loss = "the session was not renewed in time" + lastFailure;
            lostNanos = renewByNanos();
        }
        return Optional.ofNullable(loss);
    }

    /** Returns when work under the lock must be killed, unless the lease is renewed. */
    @Override
    public synchronized long killNanos() {
        return (loss == null ? renewByNanos() : lostNanos) + ttlNanos / 4;
    }

    /** Returns whether the lock may have another holder. */
    @Override
    public synchronized boolean hasExpired(long nowNanos) {
        return nowNanos - sentNanos >= ttlNanos;
    }

    private long renewByNanos() {
        return sentNanos + ttlNanos / 3 * 2;
    }
}

package io.murmur.client.lock;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Background;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A ledger session that is renewed in the background until it is lost or closed. */
final class Session {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());

    /** Frequent renewals detect a revocation quickly, even with a long TTL. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Connection agent;
    private final String id;
    private final Lease lease;
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private volatile boolean isClosed;

    private Session(Connection agent, String id, Lease lease) {
        this.agent = agent;
        this.id = id;
        this.lease = lease;
    }

    /** @param outage until when to wait for an unavailable agent */
    static Session open(Connection agent, Duration ttl, Deadline outage) {
        long sentNanos = System.nanoTime();
        // With the lock delay, a revoked holder has the rest of its TTL to stop.
        JsonNode opened = agent.send(Request.post("sessions")
                .with("ttl", Json.text(ttl))
                .with("lockDelay", "true")
                .retryingUntil(outage)
                .withEffect(Request.Effect.NONE)); // a session whose id is lost holds nothing, and expires
        Session session = new Session(agent, opened.path("session").asText(), new Lease(ttl, sentNanos));
        session.scheduleHeartbeat(Math.min(ttl.toNanos() / 6, INTERVAL_NANOS_MAX));
        return session;
    }

    String id() {
        return id;
    }

    /**
     * Starts the lease, or returns false if the session has ended. Waiting for the lock may have outlasted an election,
     * and with it the last renewal.
     */
    boolean startLease(Deadline outage) {
        // A renewal counts from its first attempt, so one that waited through an outage is not enough.
        // The lease must last until the next heartbeat has its response.
        for (int i = 0; i < 2 && lease.leftNanos(System.nanoTime()) < 2 * INTERVAL_NANOS_MAX; i++) {
            if (!confirm(outage)) {
                return false;
            }
        }
        lease.start();
        return true;
    }

    /** Renews the session, or returns false if it has ended. */
    boolean confirm(Deadline outage) {
        return renew(agent, renewal().retryingUntil(outage));
    }

    private boolean renew(Connection connection, Request renewal) {
        long sentNanos = System.nanoTime();
        if (connection.send(renewal).isMissingNode()) {
            lease.revoked();
            return false;
        }
        lease.renewed(sentNanos, System.nanoTime());
        return true;
    }

    private void scheduleHeartbeat(long intervalNanos) {
        Background.after(pauseNanos(intervalNanos), () -> {
            if (!isClosed && loss().isEmpty()) {
                // A hanging renewal must delay neither the next one nor the loss. Their timeout bounds their number.
                scheduleHeartbeat(intervalNanos);
                heartbeat();
            }
        });
    }

    private long pauseNanos(long intervalNanos) {
        long leftNanos = lease.leftNanos(System.nanoTime());
        return leftNanos > 0 ? Math.min(leftNanos, intervalNanos) : intervalNanos;
    }

    private void heartbeat() {
        try {
            renew(agent.untraced(), renewal().retryingBriefly());
        } catch (RuntimeException e) {
            lease.failed(String.valueOf(e.getMessage()));
        }
        var unused = loss();
    }

    private Request renewal() {
        return Request.put("sessions", id).tolerating("no-session").withEffect(Request.Effect.NONE);
    }

    /** Returns why the lock is lost, or empty. The first caller that sees a loss completes {@link #lost}. */
    Optional<String> loss() {
        Optional<String> loss = lease.loss(System.nanoTime());
        loss.ifPresent(lost::complete);
        return loss;
    }

    CompletableFuture<String> lost() {
        return lost;
    }

    /** Releases the session's lock immediately, even on an interrupted thread. */
    void close() {
        lease.stop(System.nanoTime());
        isClosed = true;
        boolean interrupted = Thread.interrupted();
        try {
            agent.send(Request.delete("sessions", id)
                    .with("force", "true")
                    .retryingBriefly()
                    .withEffect(Request.Effect.NONE));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "session " + id + " may stay open until its TTL expires: " + e.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

package io.murmur.client.lock;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A ledger session that is renewed in the background until it is lost or closed. */
final class Session {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());

    /** Frequent renewals detect a revocation quickly, even with a long TTL. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Connection agent;
    private final String id;
    private final Lease lease;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<String> lost = new CompletableFuture<>();

    private Session(Connection agent, String id, Lease lease) {
        this.agent = agent;
        this.id = id;
        this.lease = lease;
    }

    static Session open(Connection agent, Duration ttl) {
        long sentNanos = System.nanoTime();
        // With the lock delay, a revoked holder has the rest of its TTL to stop.
        JsonNode opened = agent.send(Request.post("sessions")
                .with("ttl", Json.text(ttl))
                .with("lockDelay", "true")
                .withEffect(Request.Effect.NONE)); // a session whose id is lost holds nothing, and expires
        Session session = new Session(agent, opened.path("session").asText(), new Lease(ttl, sentNanos));
        long intervalNanos = Math.min(ttl.toNanos() / 6, INTERVAL_NANOS_MAX);
        Thread.ofVirtual().name("murmur-session").start(() -> session.heartbeat(intervalNanos));
        return session;
    }

    String id() {
        return id;
    }

    /** Starts the lease. Waiting for the lock may have outlasted an election, and with it the last renewal. */
    void startLease() {
        if (lease.leftNanos(System.nanoTime()) < INTERVAL_NANOS_MAX) {
            long sentNanos = System.nanoTime();
            agent.send(renewal());
            lease.renewed(sentNanos, System.nanoTime());
        }
        lease.start();
    }

    private void heartbeat(long intervalNanos) {
        try {
            while (!closed.await(pauseNanos(intervalNanos), TimeUnit.NANOSECONDS) && loss().isEmpty()) {
                // A hanging renewal must delay neither the next one nor the loss. Their timeout bounds their number.
                Thread.startVirtualThread(this::renew);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long pauseNanos(long intervalNanos) {
        long leftNanos = lease.leftNanos(System.nanoTime());
        return leftNanos > 0 ? Math.min(leftNanos, intervalNanos) : intervalNanos;
    }

    private void renew() {
        long sentNanos = System.nanoTime();
        try {
            if (agent.untraced().send(renewal().tolerating("no-session")).isMissingNode()) {
                lease.revoked();
            } else {
                lease.renewed(sentNanos, System.nanoTime());
            }
        } catch (RuntimeException e) {
            lease.failed(String.valueOf(e.getMessage()));
        }
        var unused = loss();
    }

    private Request renewal() {
        return Request.put("sessions", id).withEffect(Request.Effect.NONE);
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
        closed.countDown();
        boolean interrupted = Thread.interrupted();
        try {
            agent.send(Request.delete("sessions", id).with("force", "true").withEffect(Request.Effect.NONE));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "session " + id + " may stay open until its TTL expires: " + e.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

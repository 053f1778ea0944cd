package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Background;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Ends the connection of a leader watch when the lease ends. A hanging agent cannot report that, and a watch omits
 * renewals, so the guard asks for them.
 */
final class LeaseGuard {
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);

    private final AgentRequests requests;
    private final String path;
    private final CompletableFuture<?> connection;
    private final JsonNode first;
    private final AtomicLong endNanos;
    private volatile boolean isStopped;

    /** @param first the event that said that the agent acts */
    LeaseGuard(AgentRequests requests, String path, CompletableFuture<?> connection, JsonNode first) {
        this.requests = requests.untraced().with(new Retries(0));
        this.path = path;
        this.connection = connection;
        this.first = first;
        this.endNanos = new AtomicLong(end(first, System.nanoTime()));
    }

    private static long end(JsonNode leader, long sentNanos) {
        return sentNanos
                + TimeUnit.MILLISECONDS.toNanos(leader.path("leaseLeftMillis").asLong());
    }

    /** Schedules the next check, which a hanging request does not delay. */
    void start() {
        long leftNanos = endNanos.get() - System.nanoTime();
        Background.after(Math.min(leftNanos, Math.max(leftNanos / 2, PAUSE_NANOS_MIN)), this::check);
    }

    void stop() {
        isStopped = true;
    }

    private void check() {
        long nowNanos = System.nanoTime();
        if (isStopped || connection.isDone()) {
            return;
        }
        if (endNanos.get() - nowNanos <= 0) {
            connection.cancel(false);
            return;
        }
        start();
        try {
            JsonNode now = requests.get(path);
            if (now.path("acts").asBoolean() && now.path("term").equals(first.path("term"))) {
                endNanos.accumulateAndGet(
                        end(now, nowNanos), (known, reported) -> reported - known > 0 ? reported : known);
            }
        } catch (MurmurException e) {
            // a later request may succeed before the lease ends
        }
    }
}

package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.Json;
import io.murmur.sidecar.api.LockDocuments.SessionDocument;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A session of the ledger that this process renews until it closes it. */
final class HeldSession implements AutoCloseable {
    /** A session ends with its agent, long before its time is over. Frequent renewals notice that. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Client client;
    private final String id;
    private final long ttlNanos;
    private final CompletableFuture<String> lost = new CompletableFuture<>();

    /** One thread renews. The other gives the session up while a renewal hangs. */
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(2, Thread.ofPlatform().daemon().factory());

    private volatile long renewedNanos;

    HeldSession(Client client, String ttl) {
        SessionDocument session =
                Json.read(client.post("/v1/sessions?ttl=" + Client.escaped(ttl), new byte[0]), SessionDocument.class);
        this.client = client;
        this.id = session.session();
        this.ttlNanos = TimeUnit.MILLISECONDS.toNanos(session.ttlMillis());
        renew(); // the opening may have waited for an election, so its start says little of the time that is left
        long pause = Math.min(ttlNanos / 6, PAUSE_NANOS_MAX);
        var _ = timer.scheduleWithFixedDelay(this::renew, pause, pause, TimeUnit.NANOSECONDS);
        var _ = timer.scheduleWithFixedDelay(this::look, pause, pause / 4, TimeUnit.NANOSECONDS);
    }

    String id() {
        return id;
    }

    /** Completes with the reason once the session cannot be relied on. */
    CompletableFuture<String> lost() {
        return lost;
    }

    /** Returns how long work may take to end after that, if it is to end before the session's time is over. */
    Duration grace() {
        return Duration.ofNanos(ttlNanos / 4);
    }

    private void renew() {
        long sent = System.nanoTime();
        try {
            client.put("/v1/sessions/" + id, new byte[0], Map.of());
            renewedNanos = sent;
        } catch (Failure e) {
            lost.complete(String.valueOf(e.getMessage()));
        }
    }

    private void look() {
        if (System.nanoTime() - renewedNanos > ttlNanos / 3 * 2) {
            lost.complete("the session was not renewed in time");
        }
    }

    @Override
    public synchronized void close() {
        if (timer.isShutdown()) {
            return;
        }
        timer.shutdownNow();
        try {
            client.delete("/v1/sessions/" + id, Map.of());
        } catch (Failure e) {
            System.err.println("murmur: session " + id + " may keep its lock until its ttl is over: " + e.getMessage());
        }
    }
}

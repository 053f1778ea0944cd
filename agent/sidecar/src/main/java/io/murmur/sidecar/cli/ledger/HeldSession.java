package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionDocument;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A ledger session that this process renews until it is lost or closed. */
final class HeldSession implements AutoCloseable {
    /** Frequent renewals detect a revocation quickly, even with a long TTL. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Client client;
    private final String id;
    private final SessionLease lease;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());

    private HeldSession(Client client, String response) {
        SessionDocument session = Json.read(response, SessionDocument.class);
        this.client = client;
        this.id = session.session();
        // Opening may have waited for an election, so the lease starts with a renewal.
        long sentNanos = System.nanoTime();
        client.put("/v1/sessions/" + id, new byte[0], Map.of());
        this.lease = new SessionLease(Duration.ofMillis(session.ttlMillis()), sentNanos);
        long interval = Math.min(lease.ttlNanos() / 6, INTERVAL_NANOS_MAX);
        // A hanging renewal must not delay the next one. The client's timeout bounds how many are in flight.
        var _ = timer.scheduleWithFixedDelay(
                () -> Thread.startVirtualThread(this::renew), interval, interval, TimeUnit.NANOSECONDS);
    }

    static HeldSession open(Client client, String ttl) {
        String path = "/v1/sessions?lockDelay=true&ttl=" + Client.escaped(ttl);
        return new HeldSession(client, client.post(path, new byte[0]));
    }

    String id() {
        return id;
    }

    SessionLease lease() {
        return lease;
    }

    private void renew() {
        long sentNanos = System.nanoTime();
        if (lease.loss(sentNanos).isPresent()) {
            return;
        }
        try {
            client.tracedBy(null).put("/v1/sessions/" + id, new byte[0], Map.of()); // renewals would fill a trace
            lease.renewed(sentNanos, System.nanoTime());
        } catch (Failure e) {
            if (e.is("no-session")) {
                lease.revoked(String.valueOf(e.getMessage()), System.nanoTime());
            } else {
                lease.failed(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Releases the session's locks immediately. All work under them must have stopped. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            client.delete("/v1/sessions/" + id + "?force=true", Map.of());
        } catch (Failure e) {
            System.err.println("murmur: session " + id + " stays open until its TTL expires: " + e.getMessage());
        }
    }
}

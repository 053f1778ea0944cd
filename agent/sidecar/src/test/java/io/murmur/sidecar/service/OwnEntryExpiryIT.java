package io.murmur.sidecar.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.http.Events;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent's own entries are renewed while it lives, and removed once it is gone. */
@Timeout(90)
class OwnEntryExpiryIT {
    private static final Services.Search ANY = new Services.Search(List.of(), true, false, 10);

    private final TestSwarm swarm = new TestSwarm();

    @AfterEach
    void stop() {
        swarm.close();
    }

    /** Starts an agent whose tombstone retention is seconds, so that TTLs are short. */
    private Sidecar start(String topology) {
        return swarm.start("""
                swarm: {topology: %s}
                agent: {tags: {role: db}}
                gossip: {driftMax: 1s, tombstone: 8s, interval: 50ms, quietIntervalMax: 500ms}
                membership: {probeInterval: 100ms, probeTimeout: 50ms, awarenessMax: 1, suspicionFactorMax: 2}
                tree: {groupMax: 4, groupMin: 2, report: 200ms, vanished: 1s, orphan: 2s}
                """.formatted(topology));
    }

    private static List<Entry> entries(Sidecar at, long owner) {
        List<Entry> held = new ArrayList<>();
        at.node().view().state().forEach(Scope.SWARM, held::add);
        held.removeIf(entry -> entry.isTombstone() || entry.owner() != owner);
        return held;
    }

    private static void send(Sidecar from, String event) throws Exception {
        Requests api = Requests.to(from);
        assertEquals(
                200,
                api.send(api.request("/v1/events/" + event).POST(BodyPublishers.noBody()))
                        .statusCode());
    }

    @Test
    void removesTheEntriesOfAnAgentThatLeftAndDeliversItsEventOnce() throws Exception {
        Sidecar ada = start("flat");
        start("flat"); // an isolated agent deletes nothing
        try (Events events = Requests.to(ada).events("/v1/events", null)) {
            assertEquals("ready", events.next().name());
            Services services = ada.services();
            Sidecar ben = start("flat");
            long id = ben.node().self().id();
            send(ben, "first");
            assertTrue(events.next().data().contains("first"));
            Eventually.until(() -> !services.tags(id).isEmpty());

            swarm.leave(ben);

            Eventually.until(() -> entries(ada, id).isEmpty());
            Eventually.until(() -> services.tags(id).isEmpty());
            send(ada, "second");
            assertTrue(events.next().data().contains("second"));
        }
    }

    @Test
    void renewsAServiceInATreeBeforeItExpires() throws Exception {
        Sidecar ada = start("hierarchical");
        Services services = ada.services();
        Entry first = assertInstanceOf(
                        Outcome.Written.class,
                        ada.registrations()
                                .register(ServiceSpec.read("web", "{port: 80}"))
                                .join())
                .entry();
        long endMillis = ada.node().view().ends().expiryMillis(first);

        Eventually.until(() -> services.find("web", ANY).getFirst().version() > first.version());

        assertTrue(Version.millis(services.find("web", ANY).getFirst().version()) < endMillis);
    }
}

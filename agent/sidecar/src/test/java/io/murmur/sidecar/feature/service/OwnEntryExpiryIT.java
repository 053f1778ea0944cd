package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In a flat swarm, an agent's own entries are removed once it is gone. */
@Timeout(90)
@Tag("slow")
class OwnEntryExpiryIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    /** Starts an agent whose tombstone retention is seconds, so that TTLs are short. */
    private Sidecar start() {
        return swarm.start("""
                agent: {tags: {role: db}}
                gossip: {driftMax: 1s, tombstone: 8s, interval: 50ms, quietIntervalMax: 500ms}
                membership: {probeInterval: 100ms, probeTimeout: 50ms, awarenessMax: 1, suspicionFactorMax: 2}
                """);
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
        Sidecar ada = start();
        start(); // an isolated agent deletes nothing
        try (Events events = Requests.to(ada).events("/v1/events", null)) {
            assertEquals("ready", events.next().name());
            Services services = ada.services();
            Sidecar ben = start();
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
}

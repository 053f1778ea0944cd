package io.murmur.sidecar.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigReader;
import io.murmur.config.ServiceSpec;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.http.Events;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Eventually;
import java.net.http.HttpRequest.BodyPublishers;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an agent writes by itself stays while the agent lives, and leaves nothing behind when it is gone for good. */
@Timeout(90)
class LeftoversIT {
    private static final Services.Search ANY = new Services.Search(List.of(), true, false, 10);

    private final Keyring keyring = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));

    /** Starts an agent that remembers deletions for seconds, so that leases are short. */
    private Sidecar start(String topology, String seed) throws Exception {
        String yaml = """
                swarm: {topology: %s}
                agent: {bind: "127.0.0.1:0", join: [%s], tags: {role: db}}
                api: {bind: "127.0.0.1:0"}
                gossip: {driftMax: 1s, tombstone: 8s, interval: 50ms, quietIntervalMax: 500ms}
                membership: {probeInterval: 100ms, probeTimeout: 50ms, awarenessMax: 1, suspicionFactorMax: 2}
                tree: {groupMax: 4, groupMin: 2, report: 200ms, vanished: 1s, orphan: 2s}
                """.formatted(topology, seed);
        return Sidecar.start(ConfigReader.read("it.yaml", yaml, Map.of()), keyring, "test", List.of());
    }

    private static String address(Sidecar of) {
        return "127.0.0.1:" + of.node().self().address().port();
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
    void nothingStaysOfAnAgentThatLeftAndItsEventIsToldOnce() throws Exception {
        try (Sidecar ada = start("flat", "");
                Sidecar _ = start("flat", address(ada)); // an agent that is alone deletes nothing
                Events events = Requests.to(ada).events("/v1/events", null)) {
            assertEquals("ready", events.next().name());
            Services services = ada.services();
            Sidecar ben = start("flat", address(ada));
            long id = ben.node().self().id();
            send(ben, "first");
            assertTrue(events.next().data().contains("first"));
            Eventually.until(() -> !services.tags(id).isEmpty());

            ben.leave();

            Eventually.until(() -> entries(ada, id).isEmpty());
            Eventually.until(() -> services.tags(id).isEmpty());
            send(ada, "second");
            assertTrue(events.next().data().contains("second"));
        }
    }

    @Test
    void inATreeAServiceHasALeaseThatItsAgentRenews() throws Exception {
        try (Sidecar ada = start("hierarchical", "")) {
            Services services = ada.services();
            Entry first = assertInstanceOf(
                            Outcome.Written.class,
                            services.register(ServiceSpec.read("web", "{port: 80}"))
                                    .join())
                    .entry();
            long endMillis = ada.node().view().ends().endMillis(first);

            Eventually.until(() -> services.find("web", ANY).getFirst().version() > first.version());

            assertTrue(Version.millis(services.find("web", ANY).getFirst().version()) < endMillis);
        }
    }
}

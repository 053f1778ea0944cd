package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where an agent's tags and services are stored, and what a restart does to them. */
@Timeout(90)
@Tag("slow")
class OwnFactsIT {
    private static final String FLAT = "{swarm: {topology: flat}}";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @TempDir
    private Path directory = Path.of("");

    private static List<Entry> facts(Sidecar at, Scope scope) {
        List<Entry> facts = new ArrayList<>();
        at.node().view().state().forEach(scope, facts::add);
        facts.removeIf(entry -> entry.isTombstone() || FactNames.of(entry) == null);
        return facts;
    }

    private boolean eachHoldsOnlyItsGroup() {
        return swarm.groups().stream().allMatch(group -> {
            Set<Long> members =
                    group.stream().map(member -> member.node().self().id()).collect(Collectors.toSet());
            return group.stream()
                    .allMatch(member -> members.equals(facts(member, Scope.GROUP).stream()
                            .map(Entry::owner)
                            .collect(Collectors.toSet())));
        });
    }

    @Test
    void inATreeAnAgentHoldsOnlyTheFactsOfItsGroup() {
        swarm.startTree(7, "{agent: {tags: {role: db}}, services: {register: [{name: web, port: 80}]}}");
        Eventually.until(this::eachHoldsOnlyItsGroup);

        swarm.leave(swarm.agents().getLast());

        Eventually.until(this::eachHoldsOnlyItsGroup);
        for (Sidecar agent : swarm.agents()) {
            assertEquals(List.of(), facts(agent, Scope.SWARM));
            assertEquals(0, agent.node().view().ends().size(), "facts have no expiry records");
        }
    }

    private Sidecar start(String topology) {
        return swarm.start(swarm.config(topology, "{store: {dataDir: '%s'}}".formatted(directory)));
    }

    private static List<String> registered(Sidecar agent) {
        return agent.registrations().localInstances().stream()
                .map(instance -> instance.spec().name())
                .toList();
    }

    /** A flat agent stores its services as release 0.2 does in either topology: under scope {@code swarm}. */
    @Test
    void aRegistrationSurvivesRestartsAndChangesOfTopology() throws Exception {
        Sidecar agent = start(FLAT);
        agent.registrations().register(ServiceSpec.read("web", "{port: 80}")).join();
        for (String topology : List.of(TestSwarm.TREE, TestSwarm.TREE, FLAT)) {
            swarm.leave(agent);
            Sidecar next = start(topology);
            Scope own = topology.equals(FLAT) ? Scope.SWARM : Scope.GROUP;
            Scope other = topology.equals(FLAT) ? Scope.GROUP : Scope.SWARM;

            Eventually.until(
                    () -> facts(next, own).size() == 1 && facts(next, other).isEmpty());
            assertEquals(List.of("web"), registered(next));
            agent = next;
        }
    }

    @Test
    void aServiceThatIsDeregisteredRightAfterAChangeOfTopologyStaysSo() throws Exception {
        Sidecar flat = start(FLAT);
        flat.registrations().register(ServiceSpec.read("web", "{port: 80}")).join();
        swarm.leave(flat);
        Sidecar tree = start(TestSwarm.TREE);

        Objects.requireNonNull(tree.registrations().deregister("web")).join();
        swarm.stop(tree);

        assertEquals(List.of(), registered(start(TestSwarm.TREE)));
    }

    @Test
    void aPeerNeverFindsTheHealthFromBeforeARestart() throws Exception {
        Sidecar peer = swarm.start();
        Sidecar first = start(FLAT);
        Search healthy = new Search(List.of(), false, false, 1);
        try (ServerSocket service = new ServerSocket(Ports.free(), 8, InetAddress.getLoopbackAddress())) {
            String spec = "{port: 80, check: {tcp: '127.0.0.1:%d', every: 1m}}".formatted(service.getLocalPort());
            first.registrations().register(ServiceSpec.read("web", spec)).join();
            Eventually.until(() -> !peer.services().find("web", healthy).isEmpty());
        }
        swarm.stop(first);
        Eventually.until(() -> peer.node().view().roster().live() == 1);
        List<Instance> found = new CopyOnWriteArrayList<>();
        peer.catalogue().addListener(() -> found.addAll(peer.services().find("web", healthy)));

        start(FLAT);

        Eventually.until(() -> peer.catalogue().instances("web").stream().anyMatch(one -> !one.healthy()));
        assertEquals(List.of(), found);
    }

    @Test
    void aRestoredServiceIsUnhealthyUntilItsFirstCheckEnds() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Sidecar first = start(FLAT);
            String spec = "{port: 80, check: {http: 'http://127.0.0.1:%d/', within: 3s, every: 1m}}"
                    .formatted(silent.getLocalPort());
            var registered = first.registrations().register(ServiceSpec.read("web", spec));
            try (var check = silent.accept()) {
                var _ = check.getInputStream().read(new byte[1_024]);
                check.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                registered.join();
            }
            assertTrue(first.registrations().localInstances().getFirst().healthy());
            swarm.stop(first);

            Registrations restored = start(FLAT).registrations();

            Eventually.until(() -> !restored.localInstances().getFirst().healthy());
            assertEquals(
                    CheckResult.unhealthy("not checked yet"),
                    restored.localInstances().getFirst().health());
        }
    }
}

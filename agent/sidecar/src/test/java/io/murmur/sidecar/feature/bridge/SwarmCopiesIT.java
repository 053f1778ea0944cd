package io.murmur.sidecar.feature.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tree with evidence of a flat agent. The test writes that evidence, and reads what a flat agent would. */
@Timeout(90)
class SwarmCopiesIT {
    private static final byte[] MARKER = "murmur/flat".getBytes(US_ASCII);
    private static final String WEB = FactNames.service("web", "web");
    private static final String SETTINGS = "{agent: {tags: {role: db}}, gossip: {driftMax: 1s}, tree: {report: 200ms}}";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Sidecar owner;
    private final Sidecar reader;
    private final long id;

    SwarmCopiesIT() {
        // Not ephemeral ports, so that the owner's stays free for its replacement.
        List<Integer> ports = Ports.free(5);
        swarm.startTree(5, i -> SETTINGS.replace("agent: {", "agent: {bind: '127.0.0.1:" + ports.get(i) + "', "));
        List<List<Sidecar>> groups = new ArrayList<>(swarm.groups());
        groups.sort(Comparator.comparingInt(List::size));
        owner = groups.getLast().stream()
                .filter(member -> !member.equals(swarm.agents().getFirst()) && !leads(member))
                .findFirst()
                .orElseThrow();
        reader = groups.getFirst().getFirst();
        id = owner.node().self().id();
    }

    private static boolean leads(Sidecar agent) {
        return Objects.requireNonNull(agent.node().view().leadership())
                .holdsLease(agent.node().nowNanos());
    }

    @BeforeEach
    void register() throws Exception {
        owner.registrations().register(ServiceSpec.read("web", "{port: 80}")).join();
        assertEquals(List.of(), copies());
        witness();
        Eventually.until(() -> copies().equals(List.of(WEB, FactNames.TAGS)) && isFound());
    }

    private void witness() {
        byte[] key = OwnedName.of(List.of(reader.node().writer()), MARKER).key();
        reader.node().writes().delete(key, Scope.SWARM, Condition.NONE).join();
    }

    /** Returns the names of the owner's swarm-scoped facts, as another group has them. */
    private List<String> copies() {
        List<Entry> all = new ArrayList<>();
        reader.node().view().state().forEach(Scope.SWARM, all::add);
        return all.stream()
                .filter(entry -> entry.owner() == id && !entry.isTombstone())
                .map(FactNames::of)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
    }

    private boolean isFound() {
        return !reader.catalogue().instances("web").isEmpty();
    }

    /** Waits for less than the 30 seconds after which missed heartbeats have the same effect. */
    private void assertGoneWithinSeconds() {
        long start = System.nanoTime();
        Eventually.until(() -> {
            var seen = reader.node().view().flatAgents();
            if (seen == null || System.currentTimeMillis() - seen.seenMillis() > 2_000) {
                witness();
            }
            return !isFound();
        });
        assertTrue(Duration.ofNanos(System.nanoTime() - start).toSeconds() < 20);
        assertTrue(copies().contains(WEB));
    }

    @Test
    @Tag("slow")
    void copiesFollowTheFactsAndEndWithTheEvidence() {
        witness();
        owner.registrations().updateTags(tags -> tags.with("rack", "7")).join();
        Eventually.until(() -> reader.catalogue().tags(id).values().containsKey("rack"));

        Eventually.until(() -> copies().isEmpty());

        assertNull(owner.node().view().flatAgents());
        assertEquals(1, owner.registrations().localInstances().size());
    }

    @Test
    void theCopiesOfAnAgentThatLeavesStopCounting() {
        swarm.leave(owner);

        assertGoneWithinSeconds();
    }

    @Test
    @Tag("slow")
    void theCopiesOfAnAgentThatIsReplacedStopCounting() {
        String same =
                "{agent: {name: %s, bind: '%s'}}".formatted(owner.node().self().name(), TestSwarm.address(owner));
        swarm.stop(owner);
        swarm.start(swarm.config(TestSwarm.TREE, SETTINGS, same));

        assertGoneWithinSeconds();
    }
}

package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.testing.Topology;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One of ten real agents lies. The others lose no member, entry or group, and name it. */
@Timeout(240)
@Tag("slow")
class LyingAgentIT {
    private static final int AGENTS = 10;
    private static final long ROUND_NANOS = 100_000_000L;
    private static final String PROVEN = "{security: {envelopeMin: 3}}";

    private final Queue<Event> harm = new ConcurrentLinkedQueue<>();
    private volatile boolean lying;

    /** The long timeouts keep a busy machine from causing deaths by itself. */
    @ParameterizedTest
    @EnumSource(Topology.class)
    void liesDoNoHarm(Topology topology) throws Exception {
        run(topology, "{membership: {probeInterval: 4s, probeTimeout: 2s}}", 30);
    }

    /** The short retention lets a false watermark pass the entry. */
    @Tag("campaign")
    @ParameterizedTest
    @EnumSource(Topology.class)
    void aMinuteOfLiesDoesNoHarm(Topology topology) throws Exception {
        run(topology, "{gossip: {tombstone: 35s}}", 600);
    }

    private void run(Topology topology, String settings, int rounds) throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            for (int i = 0; i < AGENTS; i++) {
                swarm.start(
                        swarm.config(topology == Topology.TREE ? TestSwarm.TREE : "{}", PROVEN, settings),
                        harmObserver());
            }
            Runnable settle = topology == Topology.TREE ? swarm::awaitTree : swarm::awaitMembers;
            settle.run();
            List<Node> honest =
                    new ArrayList<>(swarm.agents().stream().map(Sidecar::node).toList());
            Node liar =
                    honest.stream().filter(LyingAgentIT::follows).findFirst().orElseThrow();
            honest.remove(liar);
            NodeSwarm.put(honest.getFirst(), "kept", "value");
            swarm.awaitConvergence();

            LyingAgent lies = new LyingAgent(liar);
            lying = true;
            for (int round = 0; round < rounds; round++) {
                honest.forEach(lies::lieTo);
                LockSupport.parkNanos(ROUND_NANOS);
            }
            String id = HexFormat.of().toHexDigits(liar.self().id());
            for (Node node : honest) {
                Eventually.until(() -> node.troubles().reason(Trouble.MEMBER).contains(id));
                assertEquals(
                        1, node.troubles().reason(Trouble.MEMBER).split(" sent ", -1).length - 1, "no other is blamed");
                assertEquals("value", NodeSwarm.text(node, "kept"));
            }
            settle.run();
            lying = false;
            assertEquals(List.of(), List.copyOf(harm));
        }
    }

    private static boolean follows(Node node) {
        TreeView tree = node.view().tree();
        return tree == null
                || tree.memberships().getFirst().leader() != node.self().id();
    }

    private Observer harmObserver() {
        return new Observer() {
            @Override
            public void event(Event event) {
                boolean harmful = switch (event) {
                    case Event.MemberChanged change ->
                        !change.member().status().live()
                                && change.before() != null
                                && change.before().live();
                    case TreeEvent.Regrouped regrouped -> regrouped.level() == 0;
                    default -> false;
                };
                if (lying && harmful) {
                    harm.add(event);
                }
            }
        };
    }
}

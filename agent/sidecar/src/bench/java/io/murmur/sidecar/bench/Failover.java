package io.murmur.sidecar.bench;

import io.murmur.config.Config.Signatures;
import io.murmur.config.Config.Topology;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.node.Leadership;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly kills a group's leader, and measures the time until all other agents know a new one. A new agent replaces
 * the killed one, and the next run starts once it is in the group's configuration.
 */
final class Failover {
    private static final Random RANDOM = new Random(11);
    private static final long TIMEOUT_NANOS = 120 * Swarm.SECOND;

    private final int agents;
    private final Map<Integer, Ids> configured = new ConcurrentHashMap<>();
    private final Millis known = new Millis();
    private final Millis acting = new Millis();
    private final Millis candidacies = new Millis();

    Failover(int agents) {
        this.agents = agents;
    }

    void measure(int runs) throws InterruptedException {
        try (Swarm swarm = new Swarm(agents, Signatures.ED25519, Topology.HIERARCHICAL)) {
            swarm.start(this::observers);
            for (int run = 0; run < runs; run++) {
                expect("a whole group", () -> converged(swarm));
                Swarm.pause(Swarm.SECOND + RANDOM.nextInt(1_000) * 1_000_000L);
                killLeader(swarm, run);
                swarm.add(this::observers);
            }
        }
        System.out.printf("leader: %d agents, another leader known to all: %s%n", agents, known);
        System.out.printf("leader: %d agents, another leader acts: %s%n", agents, acting);
        System.out.printf("leader: %d agents, from candidacy to election: %s%n", agents, candidacies);
    }

    private void killLeader(Swarm swarm, int run) {
        Leadership before = leadership(swarm.running().getFirst());
        Node leader = swarm.running().stream()
                .filter(node -> node.self().id() == before.leader())
                .findFirst()
                .orElseThrow();
        long start = System.nanoTime();
        leader.kill();
        expect("a leader known to all", () -> led(swarm, before.term()));
        long knownNanos = System.nanoTime() - start;
        expect(
                "a leader that acts",
                () -> swarm.running().stream().anyMatch(node -> leadership(node).holdsLease(node.nowNanos())));
        known.add(knownNanos);
        acting.add(System.nanoTime() - start);
        System.out.printf("leader: run %d known to all after %.0f ms%n", run, knownNanos / 1e6);
    }

    private static void expect(String what, BooleanSupplier condition) {
        if (!Swarm.await(TIMEOUT_NANOS, condition)) {
            throw new IllegalStateException("timed out waiting for " + what);
        }
    }

    private List<Observer> observers(int agent) {
        return List.of(new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof TreeEvent.Elected(int level, long group, ElectionEvent elected) && level == 0) {
                    record(agent, elected);
                }
            }
        });
    }

    private void record(int agent, ElectionEvent event) {
        if (event instanceof ElectionEvent.Configured(var configuration)) {
            configured.put(agent, configuration.members());
        } else if (event instanceof ElectionEvent.BecameLeader won && won.term() > 1) {
            synchronized (candidacies) {
                candidacies.add(won.candidacyNanos());
            }
        }
    }

    /** Returns whether all agents know the same leader and have a configuration that includes them all. */
    private boolean converged(Swarm swarm) {
        long[] ids =
                swarm.running().stream().mapToLong(node -> node.self().id()).toArray();
        Ids all = Ids.of(ids).sorted();
        return swarm.running().stream()
                        .allMatch(node ->
                                all.equals(configured.getOrDefault(swarm.nodes().indexOf(node), Ids.NONE)))
                && led(swarm, 0);
    }

    /** Returns whether all running agents follow the same running leader in a term after {@code term}. */
    private static boolean led(Swarm swarm, long term) {
        List<Node> running = swarm.running();
        long leader = leadership(running.getFirst()).leader();
        return running.stream().anyMatch(node -> node.self().id() == leader)
                && running.stream()
                        .map(Failover::leadership)
                        .allMatch(each -> each.leader() == leader && each.term() > term);
    }

    private static Leadership leadership(Node node) {
        @Nullable Leadership leadership = node.view().leadership();
        if (leadership == null) {
            throw new IllegalStateException("the swarm is flat");
        }
        return leadership;
    }
}

package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Measures the {@link Availability} of a swarm on machines, as {@code murmur measure fleet} does of a real one. */
final class AvailabilityMonitor implements EventSink.Factory {
    private final List<ShardSink> sinks = new ArrayList<>();
    /** The last round in which each running agent had all its leaders. */
    private final Map<Integer, Long> ledRounds = new HashMap<>();

    private long leaderlessRounds;
    private long healthyRound = -1;
    private transient @Nullable Swarm swarm;

    private final class ShardSink implements EventSink {
        private final BitSet dead = new BitSet();
        private long elections;

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof TreeEvent.Elected elected && elected.event() instanceof ElectionEvent.BecameLeader) {
                elections++;
            } else if (event instanceof Event.MemberChanged changed
                    && changed.member().status() == Status.DEAD
                    && runs(changed.member())) {
                dead.set(Population.indexOf(changed.member()));
            }
        }

        private boolean runs(Member member) {
            int index = Population.indexOf(member);
            return swarm != null
                    && index >= 0
                    && index < swarm.capacity()
                    && swarm.running(index)
                    && !swarm.suspended(index)
                    && swarm.population().id(index) == member.id();
        }

        @Override
        public boolean observesExchanges() {
            return false;
        }
    }

    /** Starts monitoring a swarm, which a checkpoint of this monitor does not include. */
    void attach(Swarm monitored) {
        swarm = monitored;
    }

    @Override
    public EventSink open(int first, int count) {
        ShardSink sink = new ShardSink();
        sinks.add(sink);
        return sink;
    }

    void onRound(ObservedSwarm view, FaultInjector injector) {
        Swarm all = Objects.requireNonNull(swarm);
        boolean healthy = true;
        for (int index = 0; index < all.capacity(); index++) {
            if (!UpdateTracker.judged(all, index)) {
                ledRounds.remove(index);
                continue;
            }
            Agent agent = Objects.requireNonNull(all.agent(index));
            boolean led = !(agent.extension() instanceof Hierarchy tree) || isLed(tree.view());
            if (led) {
                ledRounds.put(index, all.rounds());
            }
            leaderlessRounds = Math.max(leaderlessRounds, all.rounds() - ledRounds.getOrDefault(index, all.rounds()));
            healthy &= led && agent.sync().isReady();
        }
        if (!healthy || !isWhole(all, view, injector)) {
            healthyRound = -1;
        } else if (healthyRound < 0) {
            healthyRound = all.rounds();
        }
    }

    private static boolean isLed(TreeView view) {
        return !view.memberships().isEmpty()
                && !view.cutOff()
                && view.memberships().stream().allMatch(TreeView.GroupView::led);
    }

    private static boolean isWhole(Swarm swarm, ObservedSwarm view, FaultInjector injector) {
        List<Symptom> symptoms = new ArrayList<>(new MembershipChecks(swarm, view).accurate(injector));
        if (swarm.plan().hierarchy() != null) {
            TreeChecks tree = new TreeChecks(swarm);
            symptoms.addAll(tree.oneTree());
            symptoms.add(tree.counted());
        }
        return symptoms.stream().noneMatch(Symptom::isPresent);
    }

    Availability result() {
        long intervalNanos =
                Objects.requireNonNull(swarm).plan().settings().gossip().intervalNanos();
        BitSet dead = new BitSet();
        sinks.forEach(sink -> dead.or(sink.dead));
        return new Availability(
                healthyRound < 0 ? -1 : healthyRound * intervalNanos / 1e9,
                dead.cardinality(),
                leaderlessRounds * intervalNanos / 1e9,
                sinks.stream().mapToLong(sink -> sink.elections).sum());
    }
}

package io.murmur.sim.decide;

import io.murmur.config.Copy;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.decide.DecisionsFault.Load;
import io.murmur.sim.decide.DecisionsFault.Loss;
import io.murmur.sim.decide.DecisionsFault.Partition;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.Regions;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whole agents with the production {@link Decisions}, on the engine in continuous time and on one thread. Faults and
 * applications act from a {@link Timeline}, between the engine's steps.
 */
final class DecisionsSwarm implements AutoCloseable {
    private static final long FASTEST_NANOS = Timeline.MILLI / 4;
    private static final long SLOWEST_NANOS = 3 * Timeline.MILLI;
    private static final MachinePlan SINGLE_CORES = Copy.of(MachinePlan.NONE)
            .set(MachinePlan::agents, 1)
            .set(MachinePlan::cores, 1)
            .build();

    private final DecisionsPlan plan;
    private final BiConsumer<DecidingAgent, DecisionEvent.Decided> onResult;
    private final Timeline time = new Timeline();
    private final Hasher hasher = new Hasher();
    private final IdealSignatures signatures = new IdealSignatures(hasher);
    private final List<DecidingAgent> agents;
    private final Swarm engine;

    /** The partitions, losses and loads in force. */
    private final List<DecisionsFault> active = new ArrayList<>();

    /** Results wait here until their agent's input is over, since an observer must not call back into it. */
    private final Queue<Runnable> reports = new ArrayDeque<>();

    /** {@code onResult} is called for each result that any agent learns. */
    DecisionsSwarm(DecisionsPlan plan, BiConsumer<DecidingAgent, DecisionEvent.Decided> onResult) {
        this.plan = plan;
        this.onResult = onResult;
        this.agents = IntStream.range(0, plan.agents())
                .mapToObj(index -> new DecidingAgent(index, this))
                .toList();
        this.engine = new Swarm(enginePlan(), this::decisions, (_, _) -> (index, _, event) -> observe(index, event));
        engine.enableTimestamps();
        engine.conditions(conditions(active));
    }

    private Plan enginePlan() {
        Settings lan = Settings.lan();
        boolean hasLoad = plan.faults().stream().anyMatch(Load.class::isInstance);
        return new Plan(
                0,
                plan.agents(),
                Copy.with(lan, Settings::gossip, Copy.with(lan.gossip(), GossipSettings::convergenceSamples, 0)),
                plan.tree(),
                TimingKind.NETWORK,
                plan.seed(),
                1,
                plan.agents(),
                conditions(plan.faults()), // the engine delays no datagram by much more than its first network does
                Plan.Start.FORMED,
                FactPlan.NONE,
                0,
                hasLoad ? SINGLE_CORES : MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null);
    }

    /** Returns the network under some faults. Without any, it delivers every datagram within a few milliseconds. */
    private NetworkConditions conditions(List<DecisionsFault> faults) {
        double delivered = 1;
        long slowestNanos = SLOWEST_NANOS;
        List<Cut> cuts = new ArrayList<>();
        for (DecisionsFault fault : faults) {
            if (fault instanceof Loss loss) {
                delivered *= 1 - loss.share();
                slowestNanos = Math.max(slowestNanos, loss.latencyNanos());
            } else if (fault instanceof Partition partition) {
                cuts.add(new Cut.Around(partition.agents()));
            }
        }
        Latency latency = new Latency.Uniform(FASTEST_NANOS, slowestNanos);
        Obstacles nat = new Obstacles(plan.nat(), 0, 0, Obstacles.NONE.expiryMillis(), 0, 0);
        return new NetworkConditions(plan.seed(), 1 - delivered, 0, 0, latency, Regions.one(latency), cuts, nat, 0);
    }

    private Decisions decisions(AgentContext local, int index) {
        Bytes authority = IdealSignatures.key(IdealSignatures.AUTHORITY);
        RecordStore records = agents.get(index).records();
        Decisions decisions =
                new Decisions(local, plan.settings(), signatures.of(index), signatures::verify, authority, records);
        CountersignPlan countersign = plan.countersign();
        if (countersign != null && !countersign.silent().contains(index)) {
            decisions.countersigningWith(
                    signatures.countersigner(index, countersign.forging().contains(index)));
        }
        return decisions;
    }

    private void observe(int index, Event event) {
        DecidingAgent agent = agents.get(index);
        agent.observe(event);
        if (event instanceof DecisionEvent.Decided result) {
            reports.add(() -> onResult.accept(agent, result));
        }
    }

    /** Reports the results that agents have learned. Must follow every input, before a fault can stop the agent. */
    void report() {
        while (!reports.isEmpty()) {
            reports.remove().run();
        }
    }

    /** Runs the agents and the timeline until a condition is true or the end time is reached. */
    void run(BooleanSupplier isDone, long endNanos) {
        while (!isDone.getAsBoolean() && time.nowNanos() < endNanos) {
            engine.step();
            report();
            time.run(isDone, Math.min(endNanos, nowNanos() - Swarm.EPOCH_NANOS));
        }
    }

    /** Puts a partition, loss or load in force. */
    void begin(DecisionsFault fault) {
        active.add(fault);
        onChanged(fault);
    }

    void end(DecisionsFault fault) {
        active.remove(fault);
        onChanged(fault);
    }

    private void onChanged(DecisionsFault fault) {
        if (fault instanceof Load load) {
            load.agents().forEach(index -> engine.takeCores(index, heaviestLoad(index)));
        } else {
            engine.conditions(conditions(active));
        }
    }

    private double heaviestLoad(int index) {
        return active.stream()
                .mapToDouble(
                        fault -> fault instanceof Load load && load.agents().contains(index) ? load.share() : 0)
                .max()
                .orElse(0);
    }

    List<DecidingAgent> agents() {
        return agents;
    }

    /** Returns the agents that the guarantees apply to: those that are running and have not forked. */
    Stream<DecidingAgent> checked() {
        return agents.stream().filter(agent -> agent.isRunning() && !agent.isForked());
    }

    String name(DecidingAgent agent) {
        return DecisionsPlan.name(agent.index(), plan.voters());
    }

    /** Returns the true time, in nanoseconds since 1970. */
    long nowNanos() {
        return engine.nowNanos();
    }

    Timeline time() {
        return time;
    }

    Swarm engine() {
        return engine;
    }

    Hasher hasher() {
        return hasher;
    }

    IdealSignatures signatures() {
        return signatures;
    }

    @Override
    public void close() {
        engine.close();
    }
}

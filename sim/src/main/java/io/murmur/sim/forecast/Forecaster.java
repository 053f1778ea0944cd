package io.murmur.sim.forecast;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Runs a {@link ForecastPlan} on a simulated swarm and measures the times. */
public final class Forecaster {
    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int TIMEOUT_SECONDS = 120;
    private static final int VALUE_BYTES = 56;
    /** The number of keys that background writes are spread over. */
    private static final int KEYS = 1_000;
    /** With fewer agents, no survivor could learn of a crash from another. */
    private static final int ALIVE_MIN = 3;
    /** The overhead of the envelope (version 2), UDP and IP per datagram. */
    private static final int HEADERS_BYTES = 49 + 8 + 20;

    private final SwarmSpec spec;
    private final Swarm swarm;
    private final AwaitedEvents awaited;
    private final long salt;
    private long draws;
    private double writesDue;

    private Forecaster(SwarmSpec spec, Swarm swarm, AwaitedEvents awaited, long seed) {
        this.spec = spec;
        this.swarm = swarm;
        this.awaited = awaited;
        this.salt = mix(seed, 0x7E4EA5);
    }

    /** Runs a plan with the given seed. */
    public static ForecastResult of(SwarmSpec spec, ForecastPlan phases, long seed, int threads) {
        AwaitedEvents awaited = new AwaitedEvents();
        try (Swarm swarm = new Swarm(spec.plan(seed, threads), awaited)) {
            return new Forecaster(spec, swarm, awaited, seed).play(phases.cappedFor(spec.agents()));
        }
    }

    private ForecastResult play(ForecastPlan phases) {
        pause(phases.restSeconds());
        SwarmCounters before = swarm.counters();
        pause(phases.idleSeconds());
        SwarmCounters after = swarm.counters();
        double seconds = phases.idleSeconds() * (double) spec.agents();
        double datagrams = (after.sent() - before.sent()) / seconds;
        double bytes = (after.bytesSent() - before.bytesSent()) / seconds + HEADERS_BYTES * datagrams;
        List<Double> updates = repeat(phases.writes(), 2, this::update);
        List<Double> deaths = repeat(phases.deaths(), ALIVE_MIN, this::death);
        List<Double> successions = spec.settings().hierarchy() == null
                ? List.of()
                : repeat(phases.successions(), ALIVE_MIN, this::succession);
        return new ForecastResult(updates, deaths, successions, List.of(datagrams), List.of(bytes));
    }

    /**
     * Repeats a measurement at random intervals.
     *
     * @param aliveMin the number of running agents that it requires
     */
    private List<Double> repeat(int times, int aliveMin, Measurement measurement) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < times && running().count() >= aliveMin; i++) {
            pause(3 + 2 * random());
            millis.add(measurement.millis());
        }
        return millis;
    }

    /** Measures one duration. */
    @FunctionalInterface
    private interface Measurement {
        double millis();
    }

    private double update() {
        int writer = any(swarm::running);
        byte[] key = ("followed-" + draws).getBytes(StandardCharsets.UTF_8);
        long start = swarm.nowNanos();
        if (!(swarm.put(writer, key, new byte[VALUE_BYTES]) instanceof Outcome.Written(Entry entry))) {
            return Double.POSITIVE_INFINITY;
        }
        awaited.await((agent, event) -> event instanceof Event.EntryApplied applied
                && applied.entry().version() == entry.version()
                && applied.entry().owner() == entry.owner());
        int others = (int) running().count() - 1;
        return awaitEvents(others) ? (awaited.lastNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
    }

    /** Crashes an agent and waits until all agents that know it declare it dead. In a tree, that is its group. */
    private double death() {
        int victim = any(swarm::running);
        long id = swarm.population().id(victim);
        swarm.crash(victim);
        int knowing = (int) running().filter(index -> knows(index, id)).count();
        long start = swarm.nowNanos();
        awaited.await((agent, event) -> event instanceof Event.MemberChanged changed
                && changed.member().id() == id
                && changed.member().status() == Status.DEAD);
        return awaitEvents(knowing) ? (awaited.lastNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
    }

    private boolean knows(int index, long id) {
        Agent agent = swarm.agent(index);
        return agent != null && agent.roster().find(id) != null;
    }

    private double succession() {
        BitSet leaders = new BitSet();
        running().filter(index -> leads(index)).forEach(leaders::set);
        if (leaders.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        int leader = any(leaders::get);
        long group = groupOf(leader);
        swarm.crash(leader);
        long start = swarm.nowNanos();
        awaited.await(
                (agent, event) -> event instanceof TreeEvent.Elected(int level, long of, ElectionEvent.LeaseAcquired _)
                        && level == 0
                        && of == group);
        return awaitEvents(1) ? (awaited.firstNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
    }

    private boolean leads(int index) {
        long group = groupOf(index);
        Agent agent = swarm.agent(index);
        return agent != null
                && group != 0
                && agent.extension() instanceof Hierarchy hierarchy
                && hierarchy.led(swarm.nowNanos()).contains(group);
    }

    private long groupOf(int index) {
        Hierarchy hierarchy = swarm.hierarchy(index);
        Descriptor group = hierarchy != null ? hierarchy.tree().unit(0) : null;
        return group == null ? 0 : group.group();
    }

    private IntStream running() {
        return IntStream.range(0, swarm.capacity()).filter(swarm::running);
    }

    /** Advances time until {@code agents} agents have emitted the awaited event. Returns false on timeout. */
    private boolean awaitEvents(int agents) {
        long end = swarm.nowNanos() + (long) (TIMEOUT_SECONDS * NANOS);
        while (awaited.count() < agents && swarm.nowNanos() < end) {
            advance();
        }
        return awaited.count() >= agents;
    }

    private void pause(double seconds) {
        long end = swarm.nowNanos() + (long) (seconds * NANOS);
        while (swarm.nowNanos() < end) {
            advance();
        }
    }

    /** Performs the background writes of one interval and advances time by it. */
    private void advance() {
        long before = swarm.nowNanos();
        while (writesDue >= 1) {
            writesDue--;
            String key = "usual-" + (int) (random() * KEYS);
            swarm.put(any(swarm::running), key.getBytes(StandardCharsets.UTF_8), new byte[VALUE_BYTES]);
        }
        swarm.advance();
        writesDue += spec.writesPerSecond() * (swarm.nowNanos() - before) / NANOS;
    }

    private double random() {
        return SplitMix64.unit(mix(salt, draws++));
    }

    /** Returns a random matching agent. At least one must exist. */
    private int any(IntPredicate filter) {
        int index;
        do {
            index = (int) (random() * swarm.capacity());
        } while (!filter.test(index));
        return index;
    }
}

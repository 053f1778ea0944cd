package io.murmur.sim.forecast;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.Figures;
import io.murmur.sim.engine.Swarm;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Plays a programme on a simulated swarm, and takes the times. */
public final class Forecaster {
    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int PATIENCE_SECONDS = 120;
    private static final int VALUE_BYTES = 56;
    /** The keys that usual writes go to, again and again. */
    private static final int KEYS = 1_000;
    /** With fewer agents, nobody would be left to learn of a death from another. */
    private static final int ALIVE_MIN = 3;
    /** What the envelope (version 2), UDP and IP add to a datagram. */
    private static final int HEADERS_BYTES = 49 + 8 + 20;

    private final SwarmSpec prospect;
    private final Swarm swarm;
    private final Awaited awaited;
    private final long salt;
    private long draws;
    private double due;

    private Forecaster(SwarmSpec prospect, Swarm swarm, Awaited awaited, long seed) {
        this.prospect = prospect;
        this.swarm = swarm;
        this.awaited = awaited;
        this.salt = mix(seed, 0x7E4EA5);
    }

    /** Plays a programme with the luck of a seed. */
    public static ForecastResult of(SwarmSpec prospect, ForecastPlan programme, long seed, int threads) {
        Awaited awaited = new Awaited();
        try (Swarm swarm = new Swarm(prospect.plan(seed, threads), awaited)) {
            return new Forecaster(prospect, swarm, awaited, seed).play(programme.fitting(prospect.agents()));
        }
    }

    private ForecastResult play(ForecastPlan programme) {
        pause(programme.restSeconds());
        Figures before = swarm.figures();
        pause(programme.idleSeconds());
        Figures after = swarm.figures();
        double seconds = programme.idleSeconds() * (double) prospect.agents();
        double datagrams = (after.sent() - before.sent()) / seconds;
        double bytes = (after.bytesSent() - before.bytesSent()) / seconds + HEADERS_BYTES * datagrams;
        List<Double> updates = repeat(programme.writes(), 2, this::update);
        List<Double> deaths = repeat(programme.deaths(), ALIVE_MIN, this::death);
        List<Double> successions = prospect.settings().hierarchy() == null
                ? List.of()
                : repeat(programme.successions(), ALIVE_MIN, this::succession);
        return new ForecastResult(updates, deaths, successions, List.of(datagrams), List.of(bytes));
    }

    /**
     * Measures something again and again, at moments that have nothing to do with each other.
     *
     * @param least how many agents must run for it
     */
    private List<Double> repeat(int times, int least, Measurement measurement) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < times && running().count() >= least; i++) {
            pause(3 + 2 * chance());
            millis.add(measurement.millis());
        }
        return millis;
    }

    /** Something that takes time. */
    @FunctionalInterface
    private interface Measurement {
        double millis();
    }

    // --- what is measured ------------------------------------------------------------------------------------------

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
        return passes(others) ? (awaited.lastNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
    }

    /** Stops an agent, and waits until all that know it know that it is dead. In a tree that is its group. */
    private double death() {
        int victim = any(swarm::running);
        long id = swarm.population().id(victim);
        swarm.crash(victim);
        int knowing = (int) running().filter(index -> knows(index, id)).count();
        long start = swarm.nowNanos();
        awaited.await((agent, event) -> event instanceof Event.MemberChanged changed
                && changed.member().id() == id
                && changed.member().status() == Status.DEAD);
        return passes(knowing) ? (awaited.lastNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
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
                (agent, event) -> event instanceof TreeEvent.Elected(int level, long of, ElectionEvent.LeaseBegan _)
                        && level == 0
                        && of == group);
        return passes(1) ? (awaited.firstNanos() - start) / NANOS_PER_MILLI : Double.POSITIVE_INFINITY;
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
        Agent agent = swarm.agent(index);
        Descriptor group = agent != null && agent.extension() instanceof Hierarchy hierarchy
                ? hierarchy.tree().unit(0)
                : null;
        return group == null ? 0 : group.group();
    }

    // --- time and chance -------------------------------------------------------------------------------------------

    private IntStream running() {
        return IntStream.range(0, swarm.places()).filter(swarm::running);
    }

    /** Lets time pass until so many agents have told what is awaited. Returns false if they do not in time. */
    private boolean passes(int agents) {
        long end = swarm.nowNanos() + (long) (PATIENCE_SECONDS * NANOS);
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

    /** Makes the usual writes of an interval, and lets it pass. */
    private void advance() {
        long before = swarm.nowNanos();
        while (due >= 1) {
            due--;
            String key = "usual-" + (int) (chance() * KEYS);
            swarm.put(any(swarm::running), key.getBytes(StandardCharsets.UTF_8), new byte[VALUE_BYTES]);
        }
        swarm.advance();
        due += prospect.writesPerSecond() * (swarm.nowNanos() - before) / NANOS;
    }

    private double chance() {
        return SplitMix64.unit(mix(salt, draws++));
    }

    /** Returns a random agent of some kind. There must be one. */
    private int any(IntPredicate kind) {
        int index;
        do {
            index = (int) (chance() * swarm.places());
        } while (!kind.test(index));
        return index;
    }
}

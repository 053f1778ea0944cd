package io.murmur.sim.run;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.sim.check.Bounds;
import io.murmur.sim.check.Checkers;
import io.murmur.sim.check.NobodySendsTooMuch;
import io.murmur.sim.check.SwarmView;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Figures;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.signal.TracingResult;
import io.murmur.sim.signal.Witness;
import io.murmur.sim.snapshot.ObjectGraph;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario. In each round it brings faults about, lets applications write, lets an interval pass, and checks the
 * swarm.
 */
public final class Simulation {
    private static final int CHECKED_EVERY_ROUND_MAX = 100_000;
    /** After so many rounds, a tree counts as one that never becomes quiet. */
    private static final int QUIET_ROUNDS_MAX = 60;

    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final String TRACING_ADDS_UP = "tracing adds up";

    private final Scenario scenario;
    private final Options options;
    private final Swarm swarm;
    private final RunWatchers watchers;
    private final UpdateTracker tracker;
    private final Chronicler chronicler;
    private final Writers writers;
    private final FaultInjector injector;
    private final ExpectationChecks checks;
    private final Checkers checkers;
    private final SwarmView view;
    private final @Nullable NobodySendsTooMuch shares;
    private long disturbed;
    private final QuietDetector quiet;
    private boolean begun;
    private long begunRound;
    private boolean settled;
    private Figures before;
    private long wallNanos;
    private long cpuNanos;
    private Growth growth = Growth.NONE;

    private Simulation(Scenario scenario, Options options, Swarm swarm, RunWatchers watchers, Chronicler chronicler) {
        this.scenario = scenario;
        this.options = options;
        this.swarm = swarm;
        this.watchers = watchers;
        this.tracker = watchers.tracker();
        this.chronicler = chronicler;
        watchers.patterns().begins(swarm);
        before = swarm.figures();
        quiet = new QuietDetector(swarm);
        EndedKeys ended = scenario.workload().ending() > 0 ? new EndedKeys(scenario, swarm) : null;
        writers = new Writers(scenario.workload(), swarm, tracker, ended);
        injector = new FaultInjector(scenario, swarm, watchers.falseDeaths(), watchers.lies());
        view = new SwarmView(swarm, (LongSupplier & Serializable) () -> disturbed);
        checks = new ExpectationChecks(scenario, view, swarm, tracker, writers, ended);
        Settings settings = swarm.plan().settings();
        boolean faults = !scenario.faults().isEmpty() || scenario.bootstrap() == Bootstrap.SEEDS;
        shares = shares(scenario.hierarchy());
        checkers = new Checkers(
                Bounds.of(settings, scenario.places(), scenario.network().lossMost(), faults, scenario.doubted())
                        .withSlowness((shares == null ? 1 : scenario.workload().parts()) * scenario.hopRounds()),
                shares == null ? List.of() : List.of(shares));
    }

    private static @Nullable NobodySendsTooMuch shares(@Nullable HierarchySettings hierarchy) {
        return hierarchy == null
                ? null
                : new NobodySendsTooMuch(
                        hierarchy.spread().payloadsMax(), hierarchy.spread().datagramsMax());
    }

    /** Runs a scenario to its end, and returns its result. */
    public static Result play(Scenario scenario, Options options, Progress progress) {
        return play(scenario, options, progress, (first, count) -> EventSink.none());
    }

    /** Runs a scenario as {@link #play(Scenario, Options, Progress)} does, and saves it. */
    public static Result play(Scenario scenario, Options options, Progress progress, Checkpointer keeper) {
        Witness witness = Witness.silent((first, count) -> EventSink.none());
        return play(scenario, options, progress, witness, Chronicler.NONE, keeper);
    }

    /**
     * Runs a scenario as {@link #play(Scenario, Options, Progress)} does, with watchers of every event of every agent.
     */
    public static Result play(Scenario scenario, Options options, Progress progress, EventSink.Factory watchers) {
        return play(scenario, options, progress, Witness.silent(watchers));
    }

    /**
     * Runs a scenario as {@link #play(Scenario, Options, Progress)} does, with a witness that reports what every agent
     * does.
     */
    public static Result play(Scenario scenario, Options options, Progress progress, Witness witness) {
        return play(scenario, options, progress, witness, Chronicler.NONE);
    }

    /** Runs a scenario as {@link #play(Scenario, Options, Progress, Witness)} does, and has it followed closely. */
    public static Result play(
            Scenario scenario, Options options, Progress progress, Witness witness, Chronicler chronicler) {
        return play(scenario, options, progress, witness, chronicler, Checkpointer.none());
    }

    /** Runs a scenario as {@link #play(Scenario, Options, Progress, Witness, Chronicler)} does, and saves it. */
    public static Result play(
            Scenario scenario,
            Options options,
            Progress progress,
            Witness witness,
            Chronicler chronicler,
            Checkpointer keeper) {
        long startNanos = System.nanoTime();
        long heap = heap();
        Plan plan = plan(scenario, options);
        UpdateTracker tracker =
                new UpdateTracker(scenario.steady() && scenario.workload().distinct(), chronicler);
        RunWatchers watchers = RunWatchers.of(scenario, plan, tracker);
        try (Swarm swarm = new Swarm(plan, watchers.sinks(scenario, witness, chronicler))) {
            Simulation play = new Simulation(scenario, options, swarm, watchers, chronicler);
            chronicler.begins(swarm);
            play.run(progress, keeper);
            Result result = play.result(startNanos, heap, witness);
            keeper.look(play, swarm.rounds(), true);
            chronicler.ends(swarm);
            return result;
        }
    }

    /**
     * Goes on from a saved run.
     *
     * @param next what happens from now on, or null for the rest of the run's own scenario
     */
    public static Result resume(
            SavedRun saved, @Nullable Scenario next, Options options, Progress progress, Checkpointer keeper) {
        long startNanos = System.nanoTime();
        long heap = heap();
        Witness witness = Witness.silent((first, count) -> EventSink.none());
        ObjectGraph graph = Swarm.graph();
        try (Input from = saved.content(graph)) {
            graph.know(options);
            graph.know(Chronicler.NONE);
            RunWatchers watchers = graph.read(from);
            Scenario old = saved.head().scenario();
            Plan plan = plan(old, next == null ? old : next, options);
            if (next != null) {
                boolean counted =
                        saved.head().whole() && next.steady() && next.workload().distinct();
                watchers = RunWatchers.of(next, plan, new UpdateTracker(counted, Chronicler.NONE));
            }
            EventSink.Factory sinks = watchers.sinks(next == null ? old : next, witness, Chronicler.NONE);
            try (Swarm swarm = new Swarm(plan, sinks, graph, from)) {
                Simulation play = next == null ? graph.read(from) : anew(next, options, swarm, watchers);
                watchers.patterns().begins(swarm);
                play.run(progress, keeper);
                Result result = play.result(startNanos, heap, witness);
                keeper.look(play, swarm.rounds(), true);
                return result;
            }
        }
    }

    private static Simulation anew(Scenario next, Options options, Swarm swarm, RunWatchers watchers) {
        swarm.begin();
        swarm.conditions(next.network().conditions(options.seed()));
        Simulation play = new Simulation(next, options, swarm, watchers, Chronicler.NONE);
        if (play.shares != null) {
            play.shares.begin(play.view);
        }
        return play;
    }

    /** Writes the run between two rounds, with its agents. */
    void write(ObjectGraph graph, Output to, boolean over) {
        boolean whole = scenario.bootstrap() == Bootstrap.KNOWN
                && IntStream.range(0, swarm.places())
                        .allMatch(index -> UpdateTracker.live(swarm, index) == index < scenario.agents());
        graph.write(
                to, new SavedRun.Head(scenario, options.seed(), swarm.plan().shardSize(), swarm.rounds(), over, whole));
        graph.know(options);
        graph.know(chronicler);
        graph.write(to, watchers);
        swarm.write(graph, to);
        graph.write(to, this);
    }

    private static Plan plan(Scenario scenario, Options options) {
        return plan(scenario, scenario, options);
    }

    /**
     * Returns what a swarm is made of.
     *
     * @param now what happens in it from now on
     */
    private static Plan plan(Scenario scenario, Scenario now, Options options) {
        return new Plan(
                scenario.bootstrap() == Bootstrap.KNOWN ? scenario.agents() : 0,
                scenario.places(),
                now.settings(),
                now.hierarchy(),
                scenario.timing(),
                options.seed(),
                options.threads(),
                options.shardSize(scenario.places()),
                now.network().conditions(options.seed()));
    }

    private static long heap() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private void run(Progress progress, Checkpointer keeper) {
        while (!settled && swarm.rounds() < scenario.roundsMax()) {
            keeper.look(this, swarm.rounds(), false);
            round();
            tracker.look(swarm);
            checks.look(injector);
            grow();
            check();
            chronicler.passed(swarm);
            progress.passed(swarm.rounds(), scenario.roundsMax(), tracker.holders(), tracker.live());
            settled = swarm.rounds() > scenario.calmFrom() && checks.settled();
        }
    }

    private void round() {
        long cpu = swarm.figures().cpuNanos();
        long wall = System.nanoTime();
        boolean struck = injector.strike();
        boolean wrote = writers.write();
        if (struck || wrote) {
            disturbed = swarm.rounds();
        }
        if (wrote && !begun) {
            begun = true;
            begunRound = swarm.rounds();
            before = swarm.figures();
            wallNanos = 0;
        }
        swarm.settle();
        checkers.glance(view); // what was just done belongs to the last interval
        swarm.advance();
        wallNanos += System.nanoTime() - wall;
        cpuNanos += swarm.figures().cpuNanos() - cpu;
    }

    /** Notes when the groups and the tree were first complete. */
    private void grow() {
        if (checks.areGroups() && growth.groups().rounds() < 0) {
            growth = new Growth(landmark(), growth.tree());
        }
        if (checks.isOneTree() && growth.tree().rounds() < 0) {
            growth = new Growth(growth.groups(), landmark());
        }
    }

    private Growth.Landmark landmark() {
        Figures now = swarm.figures();
        double agents = scenario.places();
        return new Growth.Landmark(
                swarm.rounds() - scenario.faultsOver(),
                now.sent() / agents,
                now.cpuNanos() / agents / NANOS_PER_MICRO,
                wallNanos / NANOS);
    }

    private void check() {
        quiet.listen();
        if (scenario.places() <= CHECKED_EVERY_ROUND_MAX) {
            checkers.look(view);
        }
    }

    /**
     * Returns the result. The run of a tree may go on until no agent speaks of entries any more, in order to measure
     * what that costs.
     */
    private Result result(long startNanos, long heapBefore, Witness witness) {
        checkers.glance(view);
        double perAgent = 1.0 / scenario.places();
        long mailBytes = swarm.figures().mailBytes();
        double heapBytes = Math.max(0, heap() - heapBefore - mailBytes) * perAgent;
        if (scenario.places() > CHECKED_EVERY_ROUND_MAX) {
            checkers.look(view);
        }
        Figures figures = swarm.figures();
        long elapsed = swarm.rounds();
        long hash = swarm.hash();
        List<Violation> missed = checks.violations();
        Costs costs = shares == null ? null : costs(shares);
        List<Violation> found = violations(missed);
        awaitRecovery();
        TracingResult tracing = witness.account(swarm.figures().operations());
        return new Result(
                scenario.name(),
                scenario.agents(),
                scenario.places(),
                scenario.fanout(),
                scenario.timing(),
                scenario.network().loss(),
                options,
                tracker.slowest(),
                tracker.distribution(),
                elapsed,
                (figures.sent() - before.sent()) * perAgent,
                (figures.payloads() - before.payloads()) * perAgent,
                (figures.bytesSent() - before.bytesSent()) * perAgent,
                heapBytes,
                mailBytes * perAgent,
                figures.inputs(),
                (double) cpuNanos / Math.max(1, figures.inputs()),
                wallNanos / NANOS,
                (System.nanoTime() - startNanos) / NANOS,
                elapsed * swarm.plan().settings().gossip().intervalNanos() / NANOS,
                hash,
                costs,
                scenario.expectations().groupsWithinRounds() > 0 ? growth : null,
                tracing,
                aftermath(),
                withDiscrepancies(found, tracing));
    }

    /** Goes on until the swarm is over each fault. These rounds are outside the run's figures, hash and checks. */
    private void awaitRecovery() {
        Recovery recovery = checks.recovery();
        while (options.end() == Options.End.QUIET && recovery.isPending() && swarm.rounds() < scenario.roundsMax()) {
            injector.strike();
            swarm.settle();
            swarm.advance();
            recovery.look(injector);
            chronicler.passed(swarm);
        }
    }

    private Aftermath aftermath() {
        return new Aftermath(
                scenario.summary(),
                checks.recovery().incidents(injector, swarm.rounds() >= scenario.roundsMax()),
                tracker.written(),
                tracker.gone(swarm),
                swarm.lies(),
                watchers.lies().count());
    }

    private Costs costs(NobodySendsTooMuch counted) {
        boolean waits = settled && options.end() == Options.End.QUIET;
        for (int i = 0; waits && !quiet.quiet() && i < QUIET_ROUNDS_MAX; i++) {
            swarm.advance();
            check();
            checkers.glance(view);
            checks.recovery().look(injector);
            chronicler.passed(swarm);
        }
        double perAgent = 1.0 / scenario.places();
        return new Costs(
                settled && quiet.quiet() ? quiet.round() - begunRound : -1,
                (quiet.figures().sent() - before.sent()) * perAgent,
                (quiet.figures().payloads() - before.payloads()) * perAgent,
                counted.datagramsMost(),
                counted.payloadsMost(),
                swarm.figures().events(EventKind.THROTTLED),
                counted.payloadsMax());
    }

    private List<Violation> violations(List<Violation> missed) {
        List<Violation> all = new ArrayList<>(checkers.violations());
        if (scenario.expectations().noLiveDeclaredDead()) {
            all.addAll(watchers.falseDeaths().violations());
        }
        all.addAll(missed);
        all.addAll(watchers.patterns().violations(swarm.rounds()));
        return all;
    }

    private List<Violation> withDiscrepancies(List<Violation> others, TracingResult tracing) {
        List<Violation> all = new ArrayList<>(others);
        tracing.discrepancies().forEach(found -> all.add(new Violation(TRACING_ADDS_UP, swarm.rounds(), found)));
        return List.copyOf(all);
    }
}

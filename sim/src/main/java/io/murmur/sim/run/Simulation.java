package io.murmur.sim.run;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.protocol.agent.Settings;
import io.murmur.sim.check.Bounds;
import io.murmur.sim.check.Checkers;
import io.murmur.sim.check.ConvergenceChecker;
import io.murmur.sim.check.SendRateChecker;
import io.murmur.sim.check.SwarmView;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import io.murmur.sim.load.LoadRecorder;
import io.murmur.sim.operation.OperationSummary;
import io.murmur.sim.operation.Operations;
import io.murmur.sim.program.ProgramHungException;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.program.SwarmPrograms;
import io.murmur.sim.program.Watchdog;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.signal.OperationTracer;
import io.murmur.sim.signal.TracingResult;
import io.murmur.sim.snapshot.ObjectGraph;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario. Each round injects faults, applies the workload, advances time by one interval and runs the
 * checkers.
 */
public final class Simulation {
    /** The maximum number of rounds to wait for a tree to become quiet. */
    private static final int QUIET_ROUNDS_MAX = 60;

    private static final double NANOS = 1e9;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final String TRACING_ADDS_UP = "tracing adds up";

    private final Scenario scenario;
    private final Options options;
    private final Swarm swarm;
    private final RunMonitors watchers;
    private final UpdateTracker tracker;
    private final RunObserver observer;
    private final WorkloadDriver writers;
    /** Null unless the scenario has facts or operations. */
    private final @Nullable Operations operations;

    /** Null unless the scenario has a program. */
    private final @Nullable ProgramRun programs;

    private final long roundsMax;
    private final FaultInjector injector;
    private final ExpectationChecks checks;
    private final Checkers checkers;
    private final SwarmView view;
    private final SwarmView sampled;
    private final TimeCutOff.Meter cutOff = new TimeCutOff.Meter();
    private final @Nullable SendRateChecker sendRate;
    private long disturbed;
    private long writtenAtCheck;
    private final QuietDetector quiet;
    private final LoadRecorder load;
    private boolean writing;
    private long firstWriteRound;
    private boolean settled;
    private SwarmCounters before;
    private long wallNanos;
    private long cpuNanos;
    private transient long checkNanos;
    private Growth growth = Growth.NONE;

    private Simulation(Scenario scenario, Options options, Swarm swarm, RunMonitors watchers, RunObserver observer) {
        this.scenario = scenario;
        this.options = options;
        this.swarm = swarm;
        this.watchers = watchers;
        this.tracker = watchers.tracker();
        this.observer = observer;
        watchers.attach(swarm);
        swarm.limitStores(scenario.tuning().storeByAgent());
        before = swarm.counters();
        quiet = new QuietDetector(swarm);
        load = new LoadRecorder(swarm);
        writers = new WorkloadDriver(scenario, swarm, tracker, watchers.removals());
        operations = scenario.hasOperations() ? new Operations(scenario, swarm, watchers.operations()) : null;
        SwarmPrograms loaded = swarm.plan().programs();
        programs = loaded == null ? null : new ProgramRun(scenario, loaded, swarm);
        roundsMax = programs == null ? scenario.roundsMax() : programs.roundsMax();
        injector = new FaultInjector(scenario, swarm, watchers, operations);
        sampled =
                new SwarmView(swarm, watchers.sample(), (LongSupplier & Serializable) () -> disturbed, (BooleanSupplier
                                & Serializable)
                        () -> injector.seedsRun());
        view = sampled.complete();
        checks = new ExpectationChecks(scenario, view, swarm, tracker, writers, injector, watchers.removals());
        Settings settings = swarm.plan().settings();
        // each agent collects in a round of its own, and those of a quiet swarm are seconds apart
        boolean collects = scenario.workload().leavesTombstones()
                && roundsMax * settings.gossip().intervalNanos()
                        > settings.gossip().tombstoneNanos();
        boolean faults = collects
                || !scenario.faults().isEmpty()
                || scenario.jobs().isSet()
                || scenario.bootstrap() == Bootstrap.SEEDS;
        sendRate = scenario.hasTree() ? new SendRateChecker(settings.allowance()) : null;
        checkers = new Checkers(
                Bounds.of(
                                settings,
                                scenario.peak(),
                                scenario.network().lossMax(),
                                faults,
                                scenario.degradesLocalHealth())
                        .withSlowness(
                                (sendRate == null ? 1 : scenario.workload().parts()) * scenario.hopRounds()),
                watchers.removals(),
                sendRate == null ? List.of() : List.of(sendRate),
                scenario.bootstrap() == Bootstrap.SEEDS
                        || scenario.jobs().isSet()
                        || scenario.faults().stream()
                                .anyMatch(fault -> fault.addsAgents() || fault instanceof Fault.Restart));
        timed(() -> {
            watchers.sample().start(swarm);
            checkers.start(sampled);
        });
    }

    /** Runs a scenario to completion and returns its result. */
    public static Result run(Scenario scenario, Options options, Progress progress) {
        return run(scenario, options, progress, (first, count) -> EventSink.none());
    }

    /** Runs a scenario and saves a checkpoint. */
    public static Result run(Scenario scenario, Options options, Progress progress, Checkpointer checkpointer) {
        OperationTracer telemetry = OperationTracer.disabled((first, count) -> EventSink.none());
        return run(scenario, options, progress, telemetry, RunObserver.NONE, checkpointer);
    }

    /** Runs a scenario and passes every agent's events to {@code watchers}. */
    public static Result run(Scenario scenario, Options options, Progress progress, EventSink.Factory watchers) {
        return run(scenario, options, progress, OperationTracer.disabled(watchers));
    }

    /** Runs a scenario with telemetry. */
    public static Result run(Scenario scenario, Options options, Progress progress, OperationTracer telemetry) {
        return run(scenario, options, progress, telemetry, RunObserver.NONE);
    }

    /** Runs a scenario with telemetry and an observer. */
    public static Result run(
            Scenario scenario, Options options, Progress progress, OperationTracer telemetry, RunObserver observer) {
        return run(scenario, options, progress, telemetry, observer, Checkpointer.none());
    }

    /**
     * Runs a scenario with telemetry and an observer, and saves a checkpoint.
     *
     * @throws ProgramHungException if the scenario's program hangs
     */
    public static Result run(
            Scenario scenario,
            Options options,
            Progress progress,
            OperationTracer telemetry,
            RunObserver observer,
            Checkpointer checkpointer) {
        SwarmPrograms programs = scenario.loadProgram();
        Plan plan = plan(scenario, scenario, options, programs);
        if (programs == null) {
            return run(scenario, options, plan, progress, telemetry, observer, checkpointer);
        }
        return new Watchdog(
                        programs,
                        scenario.program().timeoutNanos(),
                        hang -> ProgramRun.violation(scenario, hang, "").toString())
                .guard(() -> run(scenario, options, plan, progress, telemetry, observer, checkpointer));
    }

    private static Result run(
            Scenario scenario,
            Options options,
            Plan plan,
            Progress progress,
            OperationTracer telemetry,
            RunObserver observer,
            Checkpointer checkpointer) {
        PhaseTimer timer = new PhaseTimer(progress);
        long heap = options.measuresHeap() ? heap() : 0;
        UpdateTracker tracker = new UpdateTracker(isCounted(scenario), plan.timing(), observer);
        RunMonitors watchers = RunMonitors.of(scenario, plan, tracker);
        try (Swarm swarm = new Swarm(plan, watchers.sinks(scenario, telemetry, observer))) {
            Simulation simulation = new Simulation(scenario, options, swarm, watchers, observer);
            observer.onStart(swarm);
            simulation.runRounds(progress, timer, checkpointer, telemetry);
            Result result = simulation.result(timer, heap, telemetry);
            checkpointer.saveIfDue(simulation, swarm.rounds(), true);
            observer.onFinish(swarm);
            return result;
        }
    }

    /**
     * Resumes from a checkpoint.
     *
     * @param next the scenario to run from here, or null to finish the saved one
     */
    public static Result resume(
            SavedRun saved, @Nullable Scenario next, Options options, Progress progress, Checkpointer checkpointer) {
        PhaseTimer timer = new PhaseTimer(progress);
        long heap = options.measuresHeap() ? heap() : 0;
        OperationTracer telemetry = OperationTracer.disabled((first, count) -> EventSink.none());
        ObjectGraph graph = Swarm.graph();
        try (Input from = saved.content(graph)) {
            graph.registerExternal(options);
            graph.registerExternal(RunObserver.NONE);
            RunMonitors watchers = graph.read(from);
            Scenario old = saved.head().scenario();
            Plan plan = plan(old, next == null ? old : next, options, null);
            if (next != null) {
                boolean counted = saved.head().whole() && isCounted(next);
                watchers = RunMonitors.of(next, plan, new UpdateTracker(counted, plan.timing(), RunObserver.NONE));
            }
            EventSink.Factory sinks = watchers.sinks(next == null ? old : next, telemetry, RunObserver.NONE);
            try (Swarm swarm = new Swarm(plan, sinks, graph, from)) {
                Simulation simulation = next == null ? graph.read(from) : startScenario(next, options, swarm, watchers);
                watchers.attach(swarm);
                simulation.runRounds(progress, timer, checkpointer, telemetry);
                Result result = simulation.result(timer, heap, telemetry);
                checkpointer.saveIfDue(simulation, swarm.rounds(), true);
                return result;
            }
        }
    }

    /** Returns whether the agents that apply an update are all those that have it, and all count. */
    private static boolean isCounted(Scenario scenario) {
        return scenario.hasFixedPopulation() && scenario.workload().distinct() && !scenario.hasDishonestMembers();
    }

    private static Simulation startScenario(Scenario next, Options options, Swarm swarm, RunMonitors watchers) {
        swarm.startScenario();
        swarm.conditions(next.network().conditions(options.seed()));
        Simulation simulation = new Simulation(next, options, swarm, watchers, RunObserver.NONE);
        if (simulation.sendRate != null) {
            simulation.sendRate.resetBaseline(simulation.view);
        }
        return simulation;
    }

    /** Writes a checkpoint, including the agents. Must be called between rounds. */
    void write(ObjectGraph graph, Output to, boolean over) {
        boolean whole = scenario.bootstrap() != Bootstrap.SEEDS
                && IntStream.range(0, swarm.capacity())
                        .allMatch(index -> UpdateTracker.judged(swarm, index) == index < scenario.agents());
        graph.write(
                to, new SavedRun.Head(scenario, options.seed(), swarm.plan().shardSize(), swarm.rounds(), over, whole));
        graph.registerExternal(options);
        graph.registerExternal(observer);
        graph.write(to, watchers);
        swarm.write(graph, to);
        graph.write(to, this);
    }

    /**
     * Returns the plan for the swarm that {@code scenario} creates.
     *
     * @param now the scenario that runs from here, which supplies the settings and the network
     */
    private static Plan plan(Scenario scenario, Scenario now, Options options, @Nullable SwarmPrograms programs) {
        return new Plan(
                scenario.bootstrap() == Bootstrap.SEEDS ? 0 : scenario.agents(),
                scenario.capacity(),
                now.settings(),
                now.hierarchy(),
                scenario.timing(),
                options.seed(),
                options.threads(),
                options.shardSize(scenario.capacity(), scenario.timing()),
                now.network().conditions(options.seed()),
                scenario.bootstrap().isAtRest() ? Plan.Start.AT_REST : Plan.Start.FORMED,
                scenario.facts(),
                scenario.tuning().pairsMax(),
                scenario.machines(),
                scenario.jobs(),
                scenario.tuning().limitsByAgent(),
                scenario.tuning().swarmCapacity(),
                programs);
    }

    private static long heap() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private void runRounds(Progress progress, PhaseTimer timer, Checkpointer checkpointer, OperationTracer telemetry) {
        Progress.Schedule schedule = Progress.Schedule.of(scenario, roundsMax);
        progress.started(schedule, swarm::roundsWithFraction);
        progress.passed(injector.running(), tracker.holders());
        while (!settled && !hasFailed() && swarm.rounds() < roundsMax) {
            checkpointer.saveIfDue(this, swarm.rounds(), false);
            timer.enter(schedule.phase(swarm.rounds(), openPhase()));
            round();
            tracker.poll(swarm);
            if (operations != null) {
                operations.poll();
            }
            timed(checks::check);
            disturbed = checks.wrote() ? swarm.rounds() : disturbed;
            recordGrowth();
            load.onRound();
            if (scenario.machines().isSet()) {
                watchers.availability().onRound(view, injector);
            }
            check();
            observer.onRound(swarm);
            telemetry.onRound(swarm);
            long live = tracker.settled() ? injector.running() : tracker.live();
            progress.passed(live, Math.min(live, tracker.holders()));
            settled = swarm.rounds() > scenario.quiescentFrom()
                    && (operations == null || operations.isOver())
                    && checks.settled()
                    && (programs == null
                            || programs.finish(() -> quiet.quiet() && ConvergenceChecker.disagreeing(view) == 0));
        }
        timer.enter(Phase.CHECKS);
    }

    /** Returns what the run waits for, apart from its schedule. */
    private Phase openPhase() {
        if (!tracker.settled()) {
            return Phase.SPREADING;
        }
        return checks.recovery().isPending() ? Phase.RECOVERY : Phase.SETTLING;
    }

    /** Returns whether a program has thrown, which ends the run before its expectations can be judged. */
    private boolean hasFailed() {
        return programs != null && programs.failed();
    }

    private void round() {
        long cpu = swarm.cpuNanos();
        long wall = System.nanoTime();
        boolean injected = injector.inject();
        boolean flooded = writers.flood().write();
        boolean wrote = writers.write() || flooded;
        boolean published = operations != null && operations.start(tracker.first());
        if (injected || wrote || published) {
            disturbed = swarm.rounds();
        }
        if (wrote && !writing) {
            writing = true;
            firstWriteRound = swarm.rounds();
            before = swarm.counters();
            wallNanos = 0;
        }
        injector.lie(tracker.open());
        swarm.settle();
        checkSends(); // the commands above count towards the previous interval
        swarm.advance();
        boolean programsWrote = programs != null && programs.onRound();
        if (writers.merging().agentsWrote() || programsWrote || writers.ownersRenewed()) {
            disturbed = swarm.rounds();
        }
        wallNanos += System.nanoTime() - wall;
        cpuNanos += swarm.cpuNanos() - cpu;
    }

    /** Records when the groups and the tree were first complete. */
    private void recordGrowth() {
        if (checks.areGroups() && growth.groups().rounds() < 0) {
            growth = new Growth(milestone(), growth.tree());
        }
        if (checks.isOneTree() && growth.tree().rounds() < 0) {
            growth = new Growth(growth.groups(), milestone());
        }
    }

    private Growth.Milestone milestone() {
        SwarmCounters now = swarm.counters();
        double agents = scenario.peak();
        return new Growth.Milestone(
                swarm.rounds() - scenario.faultsEnd(),
                now.sent() / agents,
                swarm.cpuNanos() / agents / NANOS_PER_MICRO,
                wallNanos / NANOS);
    }

    private void check() {
        quiet.poll();
        writtenAtCheck = swarm.counters().events(EventKind.ENTRY_WRITTEN);
        timed(() -> {
            watchers.sample().update(swarm);
            checkers.check(sampled);
            watchers.removals().clear();
            if (scenario.hasTree()) {
                cutOff.onRound(swarm, watchers.sample().unbiased());
            }
        });
    }

    private void checkSends() {
        timed(() -> checkers.checkCheap(view));
    }

    private void timed(Runnable check) {
        long start = System.nanoTime();
        check.run();
        checkNanos += System.nanoTime() - start;
    }

    /** Returns the result. A tree may first run on until it is quiet, to measure the full cost of dissemination. */
    private Result result(PhaseTimer timer, long heapBefore, OperationTracer telemetry) {
        checkSends();
        double perAgent = 1.0 / scenario.peak();
        long mailBytes = swarm.counters().mailBytes();
        double heapBytes = options.measuresHeap() ? Math.max(0, heap() - heapBefore - mailBytes) * perAgent : 0;
        SwarmCounters figures = swarm.counters();
        long elapsed = swarm.rounds();
        ProgramSummary program = programs == null ? null : programs.summary();
        long hash = program == null ? swarm.hash() : program.mixedInto(swarm.hash());
        OperationSummary answers = operations == null ? OperationSummary.NONE : operations.finish();
        List<Violation> missed = checks.violations();
        Costs costs = sendRate == null ? null : costs(sendRate, timer);
        boolean failed = hasFailed();
        List<Violation> found = programs != null && failed ? programs.violations() : violations(missed);
        awaitRecovery(timer);
        timer.enter(Phase.CHECKS);
        List<Violation> broken = failed ? List.of() : brokenInvariants();
        TracingResult tracing = telemetry.account(swarm.counters().operations());
        RunTimes total = timer.finish(swarm);
        return new Result(
                scenario.name(),
                scenario.agents(),
                scenario.capacity(),
                scenario.fanout(),
                scenario.timing(),
                scenario.network().loss(),
                options,
                tracker.slowest(),
                tracker.slowestNanos(),
                tracker.distribution(),
                elapsed,
                (figures.sent() - before.sent()) * perAgent,
                (figures.payloads() - before.payloads()) * perAgent,
                (figures.bytesSent() - before.bytesSent()) * perAgent,
                (figures.greetings() - before.greetings()) * perAgent,
                (figures.greetingBytes() - before.greetingBytes()) * perAgent,
                heapBytes,
                mailBytes * perAgent,
                figures.inputs(),
                (double) cpuNanos / Math.max(1, figures.inputs()),
                wallNanos / NANOS,
                total.wallSeconds(),
                elapsed * swarm.plan().settings().gossip().intervalNanos() / NANOS,
                total,
                hash,
                costs,
                scenario.expectations().groupsWithinRounds() > 0 ? growth : null,
                faultSummary(),
                load.samples(),
                scenario.machines().isSet() ? watchers.availability().result() : null,
                answers,
                program,
                tracing,
                checkers.coverage(watchers.sample()),
                checkNanos / NANOS,
                withDiscrepancies(broken, found, tracing));
    }

    /** Continues until the swarm has recovered from every fault. These rounds affect no counters, hash or expectations. */
    private void awaitRecovery(PhaseTimer timer) {
        Recovery recovery = checks.recovery();
        while (options.end() == Options.End.QUIET
                && recovery.isPending()
                && !hasFailed()
                && swarm.rounds() < roundsMax) {
            timer.enter(Phase.RECOVERY);
            disturbed = injector.inject() ? swarm.rounds() : disturbed;
            injector.lie(tracker.open());
            swarm.settle();
            checkSends();
            swarm.advance();
            checkExtraRound();
            observer.onRound(swarm);
        }
    }

    /** Checks a round that follows the verdict on the expectations. Agents and their programs may still write. */
    private void checkExtraRound() {
        boolean programsWrote = programs != null && swarm.counters().events(EventKind.ENTRY_WRITTEN) > writtenAtCheck;
        disturbed = writers.merging().agentsWrote() || programsWrote || writers.ownersRenewed()
                ? swarm.rounds()
                : disturbed;
        check();
        checkSends();
        timed(checks.recovery()::check);
    }

    private List<Violation> brokenInvariants() {
        if (!watchers.sample().isComplete()) {
            timed(() -> checkers.finish(view));
        }
        return checkers.violations();
    }

    private FaultSummary faultSummary() {
        return new FaultSummary(
                scenario.summary(),
                checks.recovery().incidents(swarm.rounds() >= roundsMax),
                tracker.written(),
                checks.gone(),
                swarm.counters().lies(),
                watchers.lies().count(),
                checks.limits(),
                checks.recovery().unrecovered(swarm.rounds() >= roundsMax),
                scenario.hasTree() ? cutOff.result(scenario) : null,
                checks.jobs(),
                scenario.flood().isSet() ? writers.flood().summary() : null);
    }

    private Costs costs(SendRateChecker counted, PhaseTimer timer) {
        boolean waits = settled && !hasFailed() && options.end() == Options.End.QUIET;
        for (int i = 0; waits && !quiet.quiet() && i < QUIET_ROUNDS_MAX; i++) {
            timer.enter(openPhase());
            swarm.advance();
            checkExtraRound();
            observer.onRound(swarm);
        }
        double perAgent = 1.0 / scenario.peak();
        return new Costs(
                settled && quiet.quiet() ? quiet.round() - firstWriteRound : -1,
                (quiet.figures().sent() - before.sent()) * perAgent,
                (quiet.figures().payloads() - before.payloads()) * perAgent,
                counted.datagramsPeak(),
                counted.payloadsPeak(),
                counted.bytesPeak(),
                swarm.counters().events(EventKind.THROTTLED),
                Objects.requireNonNull(scenario.hierarchy()).spread().fanout());
    }

    private List<Violation> violations(List<Violation> missed) {
        List<Violation> all = new ArrayList<>(watchers.falseVerdicts(scenario));
        all.addAll(missed);
        all.addAll(load.violations(scenario.expectations().datagramsPerSecondMax()));
        all.addAll(operations == null ? List.of() : operations.violations());
        all.addAll(watchers.patterns().violations(swarm.rounds()));
        return all;
    }

    private List<Violation> withDiscrepancies(List<Violation> broken, List<Violation> others, TracingResult tracing) {
        List<Violation> all = new ArrayList<>(broken);
        all.addAll(others);
        tracing.discrepancies().forEach(found -> all.add(new Violation(TRACING_ADDS_UP, swarm.rounds(), found)));
        return List.copyOf(all);
    }
}

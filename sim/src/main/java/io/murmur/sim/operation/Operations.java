package io.murmur.sim.operation;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.check.Bounds;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import io.murmur.sim.footprint.Footprint;
import io.murmur.sim.footprint.FootprintMeter;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Operation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.voting.census.CensusEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Drives the facts and operations of a scenario, as the agents' hosts and applications would. */
public final class Operations {
    private static final long PURPOSE = 0x09E2;
    private static final int FACTS_CHECKED_EVERY = 25;

    private final Scenario scenario;
    private final Swarm swarm;
    private final OperationEvents events;
    private final Truth truth;
    private final FactPublisher facts;
    private final Gathers gathers;
    private final Publications publications;
    private final CensusDriver censuses;
    private final Lookups lookups;
    private final OperationChecks checks;
    private final int groupMax;
    private final @Nullable OmissionChecker omissions;
    private @Nullable RollupDriver rollup;

    /** Null unless the scenario rotates the swarm's key. */
    private final @Nullable KeyFiles keyFiles;

    private final List<RotateCommand> rotations = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final List<Measurement> measurements = new ArrayList<>();
    private final List<Footprint> footprints = new ArrayList<>();
    /** The swarm's counters before the current round's operations. */
    private SwarmCounters counted;

    private record Measurement(FootprintMeter meter, int rounds) {}

    /** Takes the events that the swarm's sinks buffer. */
    public Operations(Scenario scenario, Swarm swarm, OperationEvents events) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.events = events;
        HierarchySettings tree = scenario.hierarchy();
        groupMax = tree == null ? scenario.peak() : tree.formation().groupMax();
        Bounds bounds = Bounds.of(
                swarm.plan().settings(), groupMax, scenario.network().lossMax(), true, scenario.degradesLocalHealth());
        boolean inPlace = (tree != null && scenario.bootstrap().isAtRest()) || swarm.age() > 0;
        boolean settled = swarm.age() == 0 && (inPlace || scenario.facts().perAgent() == 0);
        truth = new Truth(swarm, bounds.deathRounds(), settled);
        facts = new FactPublisher(swarm, scenario.facts());
        GatherJudge judge = new GatherJudge(swarm, truth, facts);
        gathers = new Gathers(swarm, truth, judge);
        publications = new Publications(swarm, truth, judge);
        censuses = new CensusDriver(scenario, swarm);
        checks = new OperationChecks(swarm);
        omissions =
                scenario.expectations().omittedRoundsMax() > 0 ? new OmissionChecker(scenario, swarm, checks) : null;
        lookups = new Lookups(swarm, truth, new LookupJudge(swarm, truth, facts), checks, runs);
        keyFiles = scenario.operations().stream().anyMatch(Operation.Rotate.class::isInstance)
                ? new KeyFiles(swarm, facts)
                : null;
        counted = swarm.counters();
        if (!inPlace) {
            live().forEach(facts::publishInitial);
        }
    }

    private IntStream live() {
        return IntStream.range(0, truth.capacity()).filter(truth::isLive);
    }

    private IntStream some(double share, long randomBits) {
        return live().filter(index -> SplitMix64.unit(mix(randomBits, index)) < share);
    }

    /**
     * Starts the operations that are due before the next round. Returns whether they disturb the swarm.
     *
     * @param firstWrite the workload's first write, or null if there is none yet
     */
    public boolean start(@Nullable Entry firstWrite) {
        if (!scenario.hasFixedPopulation() || scenario.faults().stream().anyMatch(Fault.Partition.class::isInstance)) {
            truth.update().stream().forEach(facts::publishInitial);
            lookups.onFaults();
        }
        if (keyFiles != null) {
            keyFiles.tick();
        }
        counted = swarm.counters();
        for (int number = 0; number < scenario.operations().size(); number++) {
            Operation operation = scenario.operations().get(number);
            for (int i = 0; i < operation.at().size(); i++) {
                if (operation.at().get(i) == swarm.rounds()) {
                    start(operation, mix(mix(swarm.plan().seed(), PURPOSE), number, i), firstWrite);
                }
            }
        }
        rotations.removeIf(rotation -> !rotation.run.isOpen());
        rotations.forEach(RotateCommand::advance);
        if (rollup != null) {
            rollup.flush();
        }
        if (omissions != null) {
            omissions.ask();
        }
        boolean counting = censuses.vote();
        boolean defined = publications.define();
        return facts.flush()
                || defined
                || counting
                || !rotations.isEmpty()
                || (keyFiles != null && keyFiles.isDivided());
    }

    private void start(Operation operation, long randomBits, @Nullable Entry firstWrite) {
        switch (operation) {
            case Operation.Gather gather ->
                runs.add(gathers.start(
                        gather,
                        startAt(gather.agent(), randomBits),
                        firstWrite,
                        startAt(Operation.RANDOM, mix(randomBits, PURPOSE)).agent()));
            case Operation.Publish publish ->
                runs.add(publications.start(publish, startAt(publish.agent(), randomBits)));
            case Operation.Report report ->
                some(report.share(), randomBits).forEach(index -> facts.values().report(index, randomBits));
            case Operation.Keys keys ->
                some(keys.share(), randomBits).forEach(index -> facts.publishKeys(index, keys.holds()));
            case Operation.Rotate rotate ->
                rotate(rotate, startAt(rotate.agent(), randomBits, index -> !swarm.isJob(index)));
            case Operation.Census census ->
                runs.add(censuses.start(census, startAt(census.agent(), randomBits, swarm::honest), randomBits));
            case Operation.Lookup lookup -> lookups.start(lookup, startAt(lookup.agent(), randomBits));
            case Operation.Register register ->
                register(register, startAt(register.agent(), randomBits).agent());
            case Operation.Rollup added -> {
                rollup = new RollupDriver(swarm, added, scenario.faults());
                runs.add(rollup.run);
            }
            case Operation.Measure measure ->
                measurements.add(new Measurement(new FootprintMeter(swarm), measure.rounds()));
        }
    }

    private void rotate(Operation.Rotate rotate, Run.Start start) {
        Run run = new Run("rotate", "", start, Family.GATHER, rotate.expect());
        runs.add(run);
        if (start.agent() >= 0) {
            rotations.add(new RotateCommand(run, swarm, Objects.requireNonNull(keyFiles), gathers));
        }
    }

    private void register(Operation.Register register, int agent) {
        if (agent < 0) {
            checks.add(OperationChecks.EXPECT, swarm.rounds(), "no agent can register " + register.service());
        } else {
            facts.register(agent, register.service());
            lookups.onRegistered(register, agent);
        }
    }

    /** Returns a start at the given agent, or at the first live one from a random index. It is -1 if none can act. */
    private Run.Start startAt(int given, long randomBits) {
        return startAt(given, randomBits, _ -> true);
    }

    private Run.Start startAt(int given, long randomBits, IntPredicate eligible) {
        int from = (int) (SplitMix64.unit(randomBits) * truth.capacity());
        IntStream candidates = given == Operation.RANDOM
                ? IntStream.range(from, from + truth.capacity()).map(index -> index % truth.capacity())
                : IntStream.of(given);
        int agent = candidates
                .filter(index -> truth.isLive(index) && !swarm.paused(index) && eligible.test(index))
                .findFirst()
                .orElse(-1);
        truth.onAsked(agent);
        return new Run.Start(agent, swarm.rounds(), swarm.nowNanos());
    }

    /** Collects the answers of the round that has just ended. */
    public void poll() {
        charge();
        List<OperationEvents.Seen> seen = events.drain();
        for (OperationEvents.Seen each : seen) {
            if (each.event() instanceof Event.MemberChanged changed) {
                int index = Population.indexOf(changed.member());
                Status status = changed.member().status();
                if (status == Status.LEFT) {
                    truth.moved(index);
                }
                if (status != Status.LEFT || changed.before() == Status.DEAD) {
                    truth.declared(index, status == Status.DEAD);
                }
            }
        }
        for (OperationEvents.Seen each : seen) {
            if (each.event() instanceof GatherEvent.Completed<?> completed) {
                gathers.complete(each.agent(), completed);
                if (omissions != null) {
                    omissions.complete(each.agent(), completed);
                }
            } else if (each.event() instanceof IndexEvent event) {
                lookups.onEvent(each.agent(), each.nanos(), event);
            } else if (each.event() instanceof CensusEvent event) {
                censuses.onEvent(each.agent(), each.nanos(), event);
            }
        }
        lookups.check();
        publications.check();
        for (Run run : runs) {
            if (run.family != Family.ROLLUP && !truth.isLive(run.agent)) {
                run.abandon(swarm.nowNanos(), "the agent is not running");
            }
        }
        measurements.removeIf(each -> each.meter.rounds() >= each.rounds && footprints.add(each.meter.finish()));
        if (swarm.rounds() % FACTS_CHECKED_EVERY == 0) {
            checkFacts();
        }
    }

    /** Divides the round's datagrams of each family among its open runs. */
    private void charge() {
        SwarmCounters now = swarm.counters();
        List<Run> open = runs.stream().filter(Run::isOpen).toList();
        for (Run run : open) {
            long sharing =
                    open.stream().filter(other -> other.family == run.family).count();
            run.charge(now.sent(run.family) - counted.sent(run.family), sharing);
        }
    }

    private void checkFacts() {
        int registered = scenario.operations().stream()
                .mapToInt(operation ->
                        operation instanceof Operation.Register ? operation.at().size() : 0)
                .sum();
        int members = groupMax + scenario.jobs().count(); // the checks of jobs bound the facts of those that have ended
        // in a flat swarm, the keys of a former identity expire after a week
        int former = keyFiles != null && !scenario.hasTree() ? truth.renewals() + scenario.places() - groupMax : 0;
        checks.checkFacts(
                members,
                members * (scenario.facts().perAgent() + 1) + registered + former); // one more for changed keys
    }

    /** Returns a random live agent with an instance that a watch lists, or -1. */
    public int watchedAgent(long randomBits) {
        int agent = lookups.watchedAgent(randomBits);
        if (agent < 0) {
            checks.add(OperationChecks.EXPECT, swarm.rounds(), "no watch lists an instance in another group to crash");
        }
        return agent;
    }

    /** Returns whether every operation has started and ended. */
    public boolean isOver() {
        return scenario.operations().stream()
                        .allMatch(operation -> operation.at().getLast() < swarm.rounds())
                && runs.stream().noneMatch(Run::isOpen)
                && measurements.isEmpty()
                && facts.isIdle();
    }

    /** Returns the results. Call once, when the run has finished, and before {@link #violations}. */
    public OperationSummary finish() {
        List<OperationResult> results = new ArrayList<>();
        for (Run run : runs) {
            results.add(run.result(swarm.nowNanos()));
            checks.check(run, results.getLast(), scenario.agents());
        }
        footprints.forEach(checks::check);
        checkFacts();
        return new OperationSummary(results, footprints);
    }

    public List<Violation> violations() {
        return checks.violations();
    }
}

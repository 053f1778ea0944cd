package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.audit.DataAudit;
import io.murmur.sim.audit.Limit;
import io.murmur.sim.check.ConvergenceChecker;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.liar.GroupChecker;
import io.murmur.sim.program.SwarmPrograms;
import io.murmur.sim.scenario.Expectations;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks a scenario's expectations. */
final class ExpectationChecks {
    static final String NO_LIVE_DECLARED_DEAD = "noLiveDeclaredDead";
    private static final String HELD_BY_ALL_LIVE = "heldByAllLive";
    private static final String CONVERGED = "convergedWithinRounds";
    private static final String HELD = "heldWithinRounds";
    private static final String DEAD_KNOWN = "deadKnownWithinRounds";
    private static final String ALL_KNOWN = "allKnownWithinRounds";
    private static final String GROUPS = "groupsWithinRounds";
    private static final String ONE_TREE = "oneTreeWithinRounds";
    private static final String NEARBY_MATES = "nearbyMates";
    private static final String KEYS_GONE = "keysGoneWithinRounds";
    private static final String KEYS_STAY_GONE = "keysStayGoneForRounds";
    private static final String COLLECTS = "collectsWithinRounds";
    private static final String NO_WRITE_LOST = "noWriteLost";
    private static final String WRITES_SURVIVE = "writesSurvive";

    private final Expectations expectations;
    private final Swarm swarm;
    private final ObservedSwarm view;
    private final UpdateTracker tracker;
    private final WorkloadDriver writers;
    private final MembershipChecks memberships;
    private final Recovery recovery;
    private final TreeChecks shape;
    private final Scenario scenario;
    private final FaultInjector injector;
    private final long faultsOver;
    private final List<Expectation> followed = new ArrayList<>();
    private final @Nullable HealthCheck health;
    private final @Nullable DataAudit audit;
    private final @Nullable LargeValueCheck largeValues;
    private final @Nullable JobChecks jobs;
    private final boolean single;
    private final boolean writes;
    private long crashSeen = -1;

    ExpectationChecks(
            Scenario scenario,
            ObservedSwarm view,
            Swarm swarm,
            UpdateTracker tracker,
            WorkloadDriver writers,
            FaultInjector injector,
            Removals removals) {
        this.audit = scenario.expectations().dataIsSafe()
                ? new DataAudit(scenario, swarm, removals, writers.clients())
                : null;
        this.scenario = scenario;
        this.injector = injector;
        this.expectations = scenario.expectations();
        this.swarm = swarm;
        this.view = view;
        this.tracker = tracker;
        this.writers = writers;
        MembershipChecks membership = new MembershipChecks(swarm, view);
        this.memberships = membership;
        this.shape = new TreeChecks(swarm);
        this.recovery = new Recovery(scenario, swarm, injector, this::recovered, tracker);
        this.health =
                expectations.healthyWithinRounds() > 0 ? new HealthCheck(scenario, swarm, view, shape, injector) : null;
        this.single = health == null
                && scenario.hasFixedPopulation()
                && scenario.workload().distinct()
                && !scenario.flood().isSet()
                && scenario.quiescentFrom() == scenario.workload().from();
        this.writes = scenario.workload().perRound() > 0;
        this.faultsOver = scenario.faultsEnd();
        follow(expectations.deletionsSurvive() ? new DeletionChecker(swarm, writers) : null);
        follow(scenario.workload().expires() ? new ExpiryChecker(scenario, swarm, writers.clients()) : null);
        this.largeValues = scenario.workload().hasLargeValues() ? new LargeValueCheck(scenario, swarm, injector) : null;
        follow(largeValues);
        follow(health);
        follow(health == null ? null : LostGroupCheck.of(scenario, swarm));
        follow(audit == null ? null : new Audited(audit, swarm));
        follow(new GroupChecker(swarm, expectations.noGroupDivided(), expectations.leaderlessRoundsMax()));
        follow(recovery);
        this.jobs = scenario.jobs().isSet() ? new JobChecks(scenario, swarm, injector, this::whole) : null;
        follow(jobs);
        follow(scenario.flood().isSet() ? writers.flood() : null);
        await(ALL_KNOWN, faultsOver, expectations.allKnownWithinRounds(), membership::allKnown);
        await(GROUPS, faultsOver, expectations.groupsWithinRounds(), shape::groups);
        await(ONE_TREE, faultsOver, expectations.oneTreeWithinRounds(), shape::oneTree);
        await(COLLECTS, faultsOver, expectations.collectsWithinRounds(), this::collects);
        await(KEYS_GONE, scenario.quiescentFrom(), expectations.keysGoneWithinRounds(), this::keysGone);
        int rounds = expectations.keysStayGoneForRounds();
        if (rounds > 0 && followed.getLast() instanceof Deadline gone) {
            follow(new StabilityCheck(swarm, KEYS_STAY_GONE, gone, rounds, new ResurrectionChecker(swarm, writers)));
        }
    }

    private record Audited(DataAudit audit, Swarm swarm) implements Expectation {
        @Override
        public void check() {
            audit.check(UpdateTracker.judged(swarm));
        }

        @Override
        public boolean isOver() {
            return audit.isOver();
        }

        @Override
        public List<Violation> violations() {
            return audit.finish();
        }
    }

    private void follow(@Nullable Expectation expectation) {
        if (expectation != null) {
            followed.add(expectation);
        }
    }

    private void await(String expectation, long startRound, int rounds, Symptom.Source symptoms) {
        if (rounds > 0) {
            follow(new Deadline(swarm, expectation, startRound, rounds, new Verdict(scenario, swarm, symptoms)));
        }
    }

    private List<Symptom> recovered() {
        List<Symptom> all = new ArrayList<>(memberships.accurate(injector));
        if (scenario.hasTree() && swarm.allHonest()) { // liars may falsify their part of a count
            all.add(shape.counted());
        }
        return all;
    }

    private List<Symptom> whole() {
        List<Symptom> all = recovered();
        if (injector.leavesNoAbsence()) {
            all.add(shape.noneLost());
            all.addAll(collects());
        }
        return all;
    }

    @Nullable
    JobSummary jobs() {
        return jobs == null ? null : jobs.summary();
    }

    /** Evaluates the expectations after a round. */
    void check() {
        if (injector.lastCrash() > crashSeen) {
            crashSeen = injector.lastCrash();
            List<Integer> dead = List.copyOf(injector.crashed());
            await(DEAD_KNOWN, crashSeen, expectations.deadKnownWithinRounds(), () -> memberships.deadKnown(dead));
        }
        followed.forEach(Expectation::check);
    }

    /** Returns whether the expectation was met that all live agents form groups of valid size, each with a leader. */
    boolean areGroups() {
        return met(GROUPS);
    }

    /** Returns whether the expectation was met that all live agents form one tree. */
    boolean isOneTree() {
        return met(ONE_TREE);
    }

    private boolean met(String expectation) {
        return followed.stream()
                .anyMatch(each -> each instanceof Deadline deadline && deadline.isOf(expectation) && deadline.met());
    }

    /**
     * Returns whether the run can stop: all updates have arrived, all live agents agree, and every expectation is
     * decided.
     */
    boolean settled() {
        boolean overfull = health != null && health.isOverfull();
        return (overfull || tracker.settled())
                && writers.waiting() == 0
                && !injector.hasDepartures()
                && followed.stream().allMatch(Expectation::isOver)
                && (single || agreed())
                && writers.merging().isOver(serving());
    }

    private IntStream serving() {
        return UpdateTracker.judged(swarm).filter(index -> !view.isIncomplete(index));
    }

    private boolean agreed() {
        return ConvergenceChecker.disagreeing(view) == 0;
    }

    private List<Symptom> collects() {
        return agentsThat(
                "wait for an absent member or group",
                agent -> agent.roster().dead() > 0 || !agent.extension().allGroupsReachable());
    }

    private List<Symptom> agentsThat(String what, Predicate<Agent> wrong) {
        return List.of(Symptom.of(
                "agents that " + what,
                () -> UpdateTracker.judged(swarm)
                        .filter(index -> wrong.test(Objects.requireNonNull(swarm.agent(index))))));
    }

    /** Returns whether a check has just written to the swarm. */
    boolean wrote() {
        return health != null && health.wrote();
    }

    /** Returns the limits that the run has met. Call after {@link #violations}. */
    List<Limit> limits() {
        return audit == null ? List.of() : audit.limits();
    }

    /** Returns the number of accepted writes that no live agent has, or of whose large value none has a copy. */
    long gone() {
        return tracker.gone(swarm) + (largeValues == null ? 0 : largeValues.lost());
    }

    Recovery recovery() {
        return recovery;
    }

    /** Returns the violated expectations. Call when the run has finished. */
    List<Violation> violations() {
        List<Violation> all = new ArrayList<>();
        if (expectations.heldByAllLive()) {
            held(all);
        }
        if (expectations.convergedWithinRounds() > 0) {
            converged(all);
        }
        if (expectations.heldWithinRounds() > 0) {
            overdue(all);
        }
        if (expectations.noWriteLost()) {
            checkWritesAccepted(all);
        }
        long gone = expectations.writesSurvive() ? gone() - tracker.lostWith(injector.jobs()::wasKilled) : 0;
        if (gone > 0) {
            String what = gone + " of " + tracker.written() + " writes are held by nobody any more";
            all.add(new Violation(WRITES_SURVIVE, swarm.rounds(), what));
        }
        if (expectations.nearbyMates() > 0) {
            nearby(all);
        }
        followed.forEach(expectation -> all.addAll(expectation.violations()));
        all.addAll(writers.merging().violations(serving(), name -> audit != null && audit.isExact(name)));
        return all;
    }

    private void held(List<Violation> all) {
        int open = tracker.open().size();
        int disagreeing = single ? 0 : ConvergenceChecker.disagreeing(view);
        if (open > 0 || disagreeing > 0) {
            String what = open + " of " + tracker.updates().size() + " updates are not held by all live agents, "
                    + disagreeing + " of which hold another state than the first" + lacking();
            all.add(new Violation(HELD_BY_ALL_LIVE, swarm.rounds(), what));
        }
        if (tracker.updates().isEmpty() && writes) {
            all.add(new Violation(HELD_BY_ALL_LIVE, swarm.rounds(), "nothing that was written is left"));
        }
    }

    private String lacking() {
        Symptom behind = Symptom.of("agents that lack a write", () -> tracker.lacking(swarm, Long.MAX_VALUE));
        return behind.isPresent() ? "; " + behind.describe() : "";
    }

    private void converged(List<Violation> all) {
        long late = tracker.updates().stream().filter(this::late).count();
        if (late > 0) {
            long longest = tracker.slowest().p100();
            String what = late + " of " + tracker.updates().size() + " updates took longer than "
                    + expectations.convergedWithinRounds() + " rounds, "
                    + (longest < 0 ? "at least one never reached all" : "the longest " + longest) + lacking();
            all.add(new Violation(CONVERGED, swarm.rounds(), what));
        }
    }

    private void overdue(List<Violation> all) {
        List<UpdateTracker.Update> overdue =
                tracker.overdue(expectations.heldWithinRounds(), swarm.rounds(), injector.jobs()::wasKilled);
        if (!overdue.isEmpty()) {
            String what = overdue.size() + " updates were not held by all live agents "
                    + expectations.heldWithinRounds() + " rounds after they were written; the first by "
                    + overdue.getFirst().holders() + " of " + tracker.live() + " when it was looked at last"
                    + lacking();
            all.add(new Violation(HELD, swarm.rounds(), what));
        }
    }

    private void checkWritesAccepted(List<Violation> all) {
        SwarmPrograms programs = swarm.plan().programs();
        long reported =
                swarm.counters().events(EventKind.WRITE_REJECTED) - (programs == null ? 0 : programs.rejections());
        if (writers.waiting() > 0 || reported != writers.rejections()) {
            String what = writers.waiting() + " writes were never accepted; writers were rejected "
                    + writers.rejections() + " times, and agents reported " + reported;
            all.add(new Violation(NO_WRITE_LOST, swarm.rounds(), what));
        }
    }

    private void nearby(List<Violation> all) {
        double share = shape.sameRegionShare();
        if (share < expectations.nearbyMates()) {
            String what = "a share of " + share + " of the members of an agent's group are of its region";
            all.add(new Violation(NEARBY_MATES, swarm.rounds(), what));
        }
    }

    private boolean late(UpdateTracker.Update update) {
        long startRound = Math.max(update.writtenRound(), faultsOver);
        long end = update.writtenRound() + update.rounds();
        return update.rounds() < 0 || end - startRound > expectations.convergedWithinRounds();
    }

    private List<Symptom> keysGone() {
        List<Entry> deletions = writers.deletions();
        return agentsThat(
                "store a deleted key or its tombstone",
                agent -> deletions.stream().anyMatch(deletion -> agent.state().get(deletion.key()) != null));
    }
}

package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.check.AllAgreeWhenCalm;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Expectations;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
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
    private static final String NO_WRITE_LOST = "noWriteLost";
    private static final String WRITES_SURVIVE = "writesSurvive";

    private final Expectations expectations;
    private final Swarm swarm;
    private final ObservedSwarm view;
    private final UpdateTracker tracker;
    private final Writers writers;
    private final MembershipChecks memberships;
    private final Recovery recovery;
    private final Shape shape;
    private final long faultsOver;
    private final List<Deadline> deadlines = new ArrayList<>();
    private final List<StaysTrue> lasting = new ArrayList<>();
    private final @Nullable DeletedKeys deletedKeys;
    private final @Nullable EndedKeys endedKeys;
    private final boolean single;
    private final boolean writes;
    private long crashSeen = -1;

    /** @param endedKeys checks the keys that end by themselves; null if there are none */
    ExpectationChecks(
            Scenario scenario,
            ObservedSwarm view,
            Swarm swarm,
            UpdateTracker tracker,
            Writers writers,
            @Nullable EndedKeys endedKeys) {
        this.endedKeys = endedKeys;
        this.expectations = scenario.expectations();
        this.swarm = swarm;
        this.view = view;
        this.tracker = tracker;
        this.writers = writers;
        MembershipChecks believed = new MembershipChecks(swarm, view);
        this.memberships = believed;
        this.recovery = new Recovery(scenario, swarm, believed, tracker);
        this.shape = new Shape(swarm);
        this.single = scenario.steady()
                && scenario.workload().distinct()
                && scenario.calmFrom() == scenario.workload().from();
        this.writes = scenario.workload().perRound() > 0;
        this.faultsOver = scenario.faultsOver();
        await(ALL_KNOWN, faultsOver, expectations.allKnownWithinRounds(), believed::allKnown);
        await(GROUPS, faultsOver, expectations.groupsWithinRounds(), shape::areGroups);
        await(ONE_TREE, faultsOver, expectations.oneTreeWithinRounds(), shape::isOneTree);
        await(KEYS_GONE, scenario.calmFrom(), expectations.keysGoneWithinRounds(), this::keysGone);
        int rounds = expectations.keysStayGoneForRounds();
        deletedKeys = rounds > 0 ? new DeletedKeys(swarm) : null;
        if (deletedKeys != null) {
            lasting.add(new StaysTrue(KEYS_STAY_GONE, deadlines.getLast(), rounds, deletedKeys::closed));
        }
    }

    private void await(String expectation, long begin, int rounds, Truth truth) {
        if (rounds > 0) {
            deadlines.add(new Deadline(expectation, begin, rounds, truth));
        }
    }

    /** Checks them after a round. */
    void look(FaultInjector injector) {
        if (injector.lastCrash() > crashSeen) {
            crashSeen = injector.lastCrash();
            List<Integer> dead = List.copyOf(injector.crashed());
            await(DEAD_KNOWN, crashSeen, expectations.deadKnownWithinRounds(), () -> memberships.deadKnown(dead));
        }
        if (deletedKeys != null) {
            deletedKeys.look(writers.deletions());
        }
        if (endedKeys != null) {
            endedKeys.look();
        }
        recovery.look(injector);
        deadlines.forEach(deadline -> deadline.look(swarm.rounds()));
        lasting.forEach(check -> check.look(swarm.rounds()));
    }

    /**
     * Returns whether all live agents have been in groups within their bounds, each with a leader, if the scenario
     * expects that.
     */
    boolean areGroups() {
        return met(GROUPS);
    }

    /** Returns whether all live agents have been in one tree, if the scenario expects that. */
    boolean isOneTree() {
        return met(ONE_TREE);
    }

    private boolean met(String expectation) {
        return deadlines.stream().anyMatch(deadline -> deadline.isOf(expectation) && deadline.met());
    }

    /**
     * Returns whether the run has nothing left to show: all updates have arrived, all live agents agree, and every
     * expectation is decided.
     */
    boolean settled() {
        return tracker.settled()
                && writers.waiting() == 0
                && recovery.over()
                && (endedKeys == null || endedKeys.over())
                && deadlines.stream().allMatch(Deadline::over)
                && lasting.stream().allMatch(StaysTrue::over)
                && (single || agreed());
    }

    private boolean agreed() {
        return AllAgreeWhenCalm.disagreeing(view) == 0;
    }

    Recovery recovery() {
        return recovery;
    }

    /** Returns the expectations that did not hold. To be called when the run is over. */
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
            taken(all);
        }
        long gone = expectations.writesSurvive() ? tracker.gone(swarm) : 0;
        if (gone > 0) {
            String what = gone + " of " + tracker.written() + " writes are held by nobody any more";
            all.add(new Violation(WRITES_SURVIVE, swarm.rounds(), what));
        }
        if (expectations.nearbyMates() > 0) {
            nearby(all);
        }
        if (endedKeys != null) {
            all.addAll(endedKeys.violations());
        }
        all.addAll(recovery.violations());
        for (Deadline deadline : deadlines) {
            deadline.end(swarm.rounds());
            if (deadline.missed() != null) {
                all.add(deadline.missed());
            }
        }
        for (StaysTrue check : lasting) {
            check.end(swarm.rounds());
            if (check.broken() != null) {
                all.add(check.broken());
            }
        }
        return all;
    }

    private void held(List<Violation> all) {
        int open = tracker.open().size();
        int disagreeing = single ? 0 : AllAgreeWhenCalm.disagreeing(view);
        if (open > 0 || disagreeing > 0) {
            String what = open + " of " + tracker.updates().size() + " updates are not held by all live agents, "
                    + disagreeing + " of which hold another state than the first";
            all.add(new Violation(HELD_BY_ALL_LIVE, swarm.rounds(), what));
        }
        if (tracker.updates().isEmpty() && writes) {
            all.add(new Violation(HELD_BY_ALL_LIVE, swarm.rounds(), "nothing that was written is left"));
        }
    }

    private void converged(List<Violation> all) {
        long late = tracker.updates().stream().filter(this::late).count();
        if (late > 0) {
            long longest = tracker.slowest().p100();
            String what = late + " of " + tracker.updates().size() + " updates took longer than "
                    + expectations.convergedWithinRounds() + " rounds, "
                    + (longest < 0 ? "at least one never reached all" : "the longest " + longest);
            all.add(new Violation(CONVERGED, swarm.rounds(), what));
        }
    }

    private void overdue(List<Violation> all) {
        List<UpdateTracker.Update> overdue = tracker.overdue(expectations.heldWithinRounds(), swarm.rounds());
        if (!overdue.isEmpty()) {
            String what = overdue.size() + " updates were not held by all live agents "
                    + expectations.heldWithinRounds() + " rounds after they were written; the first by "
                    + overdue.getFirst().holders() + " of " + tracker.live() + " when it was looked at last";
            all.add(new Violation(HELD, swarm.rounds(), what));
        }
    }

    private void taken(List<Violation> all) {
        long told = swarm.figures().events(EventKind.WRITE_REFUSED);
        if (writers.waiting() > 0 || told != writers.refused()) {
            String what = writers.waiting() + " writes were never taken; writers were refused " + writers.refused()
                    + " times, and agents told of " + told;
            all.add(new Violation(NO_WRITE_LOST, swarm.rounds(), what));
        }
    }

    private void nearby(List<Violation> all) {
        double share = shape.nearbyMates();
        if (share < expectations.nearbyMates()) {
            String what = "a share of " + share + " of the members of an agent's group are of its region";
            all.add(new Violation(NEARBY_MATES, swarm.rounds(), what));
        }
    }

    private boolean late(UpdateTracker.Update update) {
        long begin = Math.max(update.writtenRound(), faultsOver);
        long end = update.writtenRound() + update.rounds();
        return update.rounds() < 0 || end - begin > expectations.convergedWithinRounds();
    }

    private boolean keysGone() {
        List<Entry> deletions = writers.deletions();
        for (int index = 0; index < swarm.places(); index++) {
            Agent agent = UpdateTracker.live(swarm, index) ? swarm.agent(index) : null;
            if (agent != null
                    && deletions.stream().anyMatch(deletion -> agent.state().get(deletion.key()) != null)) {
                return false;
            }
        }
        return true;
    }
}

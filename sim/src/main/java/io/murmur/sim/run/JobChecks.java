package io.murmur.sim.run;

import static io.murmur.sim.engine.JobPlan.FORGET_ROUNDS;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.counter.Counter;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.run.JobDriver.Job;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that jobs cost the lasting agents nothing that lasts. What is promised only to a connected swarm is not
 * checked during a fault, or in the two minutes after it.
 */
final class JobChecks implements Expectation {
    private static final String FORGOTTEN = "jobs are forgotten";
    private static final String JOINING = "joining costs the same";
    private static final String ADDED = "the additions of jobs count";
    private static final String TIME = "jobs follow the time of lasting agents";

    /** An agent's time is that of its last input, and it tolerates a skew of 5 s. */
    private static final long SKEW_MILLIS_MAX = 7_000;

    private static final int CHECKED_EVERY = 25;
    private static final int COMPARED_MAX = 100;
    /** The last jobs may take twice as long as the first until they are ready, and this much longer. */
    private static final int READY_SLACK_ROUNDS = 10;

    private final Scenario scenario;
    private final Swarm swarm;
    private final FaultInjector injector;
    private final JobDriver jobs;
    private final LastingLeaders leaders;
    private final JobRemains remains;
    private final Deadline forgotten;
    private final Set<Long> groupsLost = new HashSet<>();
    private long disturbedRound = Long.MIN_VALUE / 2;
    private @Nullable Violation retained;
    private @Nullable Violation mistimed;

    /** @param whole what shows that answers are not whole at the end */
    JobChecks(Scenario scenario, Swarm swarm, FaultInjector injector, Symptom.Source whole) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.injector = injector;
        this.jobs = injector.jobs();
        this.leaders = new LastingLeaders(swarm, jobs);
        this.remains = new JobRemains(swarm, jobs, scenario.peak());
        Symptom.Source atEnd = () -> {
            List<Symptom> all = new ArrayList<>();
            all.add(Symptom.of(
                    "jobs that still run", () -> jobs.running().stream().mapToInt(job -> job.index)));
            all.addAll(remains.of(swarm.rounds()));
            all.addAll(whole.get());
            return all;
        };
        this.forgotten = new Deadline(
                swarm, FORGOTTEN, scenario.faultsEnd(), FORGET_ROUNDS, new Verdict(scenario, swarm, atEnd));
    }

    @Override
    public void check() {
        long round = swarm.rounds();
        if (injector.hasDepartures()
                || scenario.faults().stream().anyMatch(fault -> round > fault.from() && round <= fault.to())) {
            disturbedRound = round;
        }
        boolean calm = round > scenario.jobs().from() && round - disturbedRound > FORGET_ROUNDS;
        if (calm && isReliable() && scenario.hasTree()) {
            leaders.check();
        } else {
            leaders.suspend();
        }
        if (round % CHECKED_EVERY == 0) {
            groupsLost.addAll(lostGroups());
            if (calm && retained == null && round > FORGET_ROUNDS) {
                checkRemains(round - FORGET_ROUNDS);
            }
        }
        if (scenario.jobs().clockSeconds() != 0
                && scenario.faults().stream().noneMatch(Fault.Clock.class::isInstance)) {
            IntStream ready =
                    jobs.running().stream().filter(job -> job.readyRound >= 0).mapToInt(job -> job.index);
            IntStream.concat(lasting(), ready).forEach(index -> checkTime(index, round - disturbedRound > 1));
        }
        forgotten.check();
    }

    private void checkTime(int index, boolean awake) {
        long aheadMillis = Objects.requireNonNull(swarm.agent(index)).wallMillis() - swarm.trueMillis();
        if (mistimed == null && (awake ? Math.abs(aheadMillis) : aheadMillis) > SKEW_MILLIS_MAX) {
            mistimed = new Violation(TIME, swarm.rounds(), "agent " + index + " is " + aheadMillis + " ms ahead");
        }
    }

    /** Loss and late agents cost leases and time without any job. */
    private boolean isReliable() {
        return scenario.network().lossMax() == 0 && !scenario.machines().isSet();
    }

    private void checkRemains(long round) {
        remains.of(round).stream().filter(Symptom::isPresent).findFirst().ifPresent(symptom -> {
            String what = "of the jobs that had ended by round " + round + ", " + symptom.describe();
            retained = new Violation(FORGOTTEN, swarm.rounds(), what);
        });
    }

    private IntStream lasting() {
        return IntStream.range(0, swarm.lasting()).filter(index -> UpdateTracker.judged(swarm, index));
    }

    private Set<Long> lostGroups() {
        Set<Long> lost = new HashSet<>();
        lasting().mapToObj(swarm::agent).forEach(agent -> {
            if (agent != null && agent.extension() instanceof Hierarchy tree) {
                tree.view().lost().forEach(missing -> lost.add(missing.group()));
            }
        });
        return lost;
    }

    @Override
    public boolean isOver() {
        return forgotten.isOver();
    }

    @Override
    public List<Violation> violations() {
        List<Violation> all = new ArrayList<>(leaders.violations());
        Stream.of(retained, mistimed).filter(Objects::nonNull).forEach(all::add);
        all.addAll(forgotten.violations());
        if (scenario.faults().isEmpty() && isReliable()) {
            if (scenario.jobs().entries() == 0) { // small ones may never be ready
                checkJoining(all);
            }
        }
        lasting().limit(1).forEach(index -> checkCounter(index, all));
        return all;
    }

    private void checkJoining(List<Violation> all) {
        long first = median(jobs.all());
        long last = median(jobs.all().reversed());
        if (last > 2 * first + READY_SLACK_ROUNDS) {
            String what = String.format(
                    Locale.ROOT,
                    "the first jobs were ready after %.1f s, and the last after %.1f s",
                    seconds(first),
                    seconds(last));
            all.add(new Violation(JOINING, swarm.rounds(), what));
        }
    }

    /** An addition may be lost only if it was not acknowledged, or with all disks that had it. */
    private void checkCounter(int index, List<Violation> all) {
        if (!scenario.jobs().adds()) {
            return;
        }
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        long sum = Counter.read(MergingValues.of(agent).parts(), JobPlan.COUNTER)
                .total()
                .sum()
                .longValue();
        long most = jobs.all().stream().filter(job -> job.share != null).count();
        long least = jobs.all().stream()
                .filter(job -> job.holders != null
                        && (job.holders.isEmpty() || job.holders.stream().anyMatch(this::hasDisk)))
                .count();
        if (sum < least || sum > most) {
            String what = "agent " + index + " reads " + sum + ", and not " + least + " to " + most;
            all.add(new Violation(ADDED, swarm.rounds(), what));
        }
    }

    private boolean hasDisk(int index) {
        return swarm.running(index) && swarm.diskLosses(index) == 0;
    }

    /** Returns the median rounds until ready of the first tenth of some jobs. */
    private long median(List<Job> ordered) {
        long[] rounds = ordered.stream()
                .limit(Math.min(COMPARED_MAX, Math.ceilDiv(ordered.size(), 10)))
                .mapToLong(this::readyRounds)
                .sorted()
                .toArray();
        return rounds.length == 0 ? 0 : rounds[rounds.length / 2];
    }

    private long readyRounds(Job job) {
        return (job.readyRound < 0 ? Math.min(job.endRound, swarm.rounds()) : job.readyRound) - job.startRound;
    }

    private double seconds(long rounds) {
        return rounds * swarm.plan().settings().gossip().intervalNanos() / 1e9;
    }

    JobSummary summary() {
        List<Job> all = jobs.all();
        Set<Long> stillLost = lostGroups();
        groupsLost.addAll(stillLost);
        return new JobSummary(
                all.size(),
                (int) all.stream().filter(job -> job.killed).count(),
                (int) all.stream().filter(job -> job.readyRound < 0).count(),
                seconds(median(all)),
                seconds(median(all.reversed())),
                seconds(all.stream().mapToLong(this::readyRounds).max().orElse(0)),
                leaders.losses(),
                seconds(leaders.longestRounds()),
                groupsLost.size(),
                stillLost.size());
    }
}

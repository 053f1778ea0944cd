package io.murmur.sim.operation;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.Lookup;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Starts lookups, times the changes that watches see, and checks each watch's answer after every round. */
final class Lookups {
    /** Longer than any run. */
    private static final long WATCH_NANOS = 30L * 86_400 * 1_000_000_000;

    private final Swarm swarm;
    private final Truth truth;
    private final LookupJudge judge;
    private final OperationChecks checks;
    /** All runs of the scenario, to which this class adds its own. */
    private final List<Run> runs;

    private final Map<Key, Subscription> subscriptions = new LinkedHashMap<>();

    private record Key(int agent, String service) {}

    /** What one agent knows of one service. */
    private static final class Subscription {
        final Key key;
        final Agent process;
        /** The lookups that wait for the first answer. */
        final List<Run> waiting = new ArrayList<>();

        final List<Change> changes = new ArrayList<>();
        /** Null unless the agent watches. */
        Operation.@Nullable Expected watch;

        @Nullable
        Lookup answer;
        /** Whether a fault of this watch has been reported, which would otherwise recur in every round. */
        boolean faulted;

        Subscription(Key key, Agent process) {
            this.key = key;
            this.process = process;
        }
    }

    /**
     * An instance that a watch has yet to add or drop.
     *
     * @param instances how many the watch counted before. A truncated list may count a new one without listing it
     */
    private record Change(Run run, int owner, boolean added, int instances) {}

    Lookups(Swarm swarm, Truth truth, LookupJudge judge, OperationChecks checks, List<Run> runs) {
        this.swarm = swarm;
        this.truth = truth;
        this.judge = judge;
        this.checks = checks;
        this.runs = runs;
    }

    void start(Operation.Lookup lookup, Run.Start start) {
        Run run = new Run(lookup.watch() ? "watch" : "lookup", lookup.service(), start, Family.INDEX, lookup.expect());
        runs.add(run);
        if (start.agent() < 0) {
            return;
        }
        Subscription subscription = subscriptions.computeIfAbsent(
                new Key(start.agent(), lookup.service()),
                key -> new Subscription(key, Objects.requireNonNull(swarm.agent(key.agent))));
        subscription.watch = lookup.watch() ? lookup.expect() : subscription.watch;
        subscription.waiting.add(run);
        long keepNanos = lookup.watch() ? WATCH_NANOS : 0;
        swarm.command(
                start.agent(),
                agent -> ((Hierarchy) agent.extension()).lookup(swarm.nowNanos(), lookup.service(), keepNanos));
        if (subscription.answer != null) {
            answerWaiting(subscription, subscription.answer, start.nanos());
        }
    }

    /** Starts timing a new instance at every watch of its service. */
    void onRegistered(Operation.Register register, int owner) {
        judge.onRegistered(register.service());
        for (Subscription each : watches()) {
            Lookup answer = each.answer;
            boolean known =
                    answer != null && judge.listed(each.key.service, answer).get(owner);
            if (each.key.service.equals(register.service()) && !known) {
                await(each, "register", owner, true, register.expect());
            }
        }
    }

    /** Ends the watches of agents that have just stopped, and starts timing their instances at the other watches. */
    @SuppressWarnings("ReferenceEquality") // a restart creates another object
    void onFaults() {
        subscriptions.values().removeIf(each -> {
            boolean stopped = !swarm.running(each.key.agent) || swarm.agent(each.key.agent) != each.process;
            if (stopped) {
                each.waiting.forEach(run -> run.abandon(swarm.nowNanos(), "the agent has stopped"));
                each.changes.forEach(change -> change.run.abandon(swarm.nowNanos(), "the agent has stopped"));
            }
            return stopped;
        });
        for (Subscription each : watches()) {
            each.changes.stream()
                    .filter(change -> truth.isLive(change.owner) != change.added)
                    .forEach(change -> change.run.abandon(swarm.nowNanos(), "its agent has stopped or returned"));
            each.changes.removeIf(change -> !change.run.isOpen());
            listed(each)
                    .filter(owner -> !truth.isLive(owner) && truth.downRound(owner) == swarm.rounds())
                    .forEach(owner -> awaitGone(each, owner));
        }
    }

    private void awaitGone(Subscription watch, int owner) {
        Operation.Expected limits = Objects.requireNonNull(watch.watch);
        boolean survivors = Objects.requireNonNull(swarm.agent(owner))
                .roster()
                .any(member -> member.status().live() && truth.isLive(Population.indexOf(member)));
        int withinMillis = survivors ? limits.goneWithinMillis() : limits.groupGoneWithinMillis();
        await(
                watch,
                survivors ? "gone" : "group-gone",
                owner,
                false,
                new Operation.Expected(false, withinMillis, 0, 0, 0));
    }

    private void await(Subscription watch, String kind, int owner, boolean added, Operation.Expected expected) {
        Run.Start start = new Run.Start(watch.key.agent, swarm.rounds(), swarm.nowNanos());
        Run run = new Run(kind, watch.key.service, start, Family.INDEX, expected);
        run.optional = expected.equals(Operation.Expected.NOTHING);
        runs.add(run);
        int instances =
                watch.answer == null ? Integer.MAX_VALUE : watch.answer.status().instances();
        watch.changes.add(new Change(run, owner, added, instances));
    }

    /** Handles an event of an agent's index. */
    void onEvent(int agent, long nanos, IndexEvent event) {
        if (event instanceof IndexEvent.Expired expired) {
            subscriptions.remove(new Key(agent, expired.service()));
        } else if (event instanceof IndexEvent.Answered answered) {
            Subscription subscription = subscriptions.get(new Key(agent, answered.service()));
            if (subscription != null) {
                subscription.answer = answered.lookup();
                answerWaiting(subscription, answered.lookup(), nanos);
                subscription.changes.removeIf(change -> completes(subscription, change, answered.lookup(), nanos));
            }
        }
    }

    private void answerWaiting(Subscription subscription, Lookup answer, long nanos) {
        subscription.waiting.forEach(run -> finish(run, subscription, answer, nanos));
        subscription.waiting.clear();
    }

    private boolean completes(Subscription watch, Change change, Lookup answer, long nanos) {
        boolean listed = judge.listed(watch.key.service, answer).get(change.owner);
        boolean counted = answer.status().truncated() && answer.status().instances() > change.instances;
        boolean done = change.added ? listed || counted : !listed;
        if (done) {
            finish(change.run, watch, answer, nanos);
        }
        return done;
    }

    private void finish(Run run, Subscription subscription, Lookup answer, long nanos) {
        if (run.isOpen()) {
            Judgement judgement = judge.judge(subscription.key.service, answer, run.round);
            run.finish(judgement.verdict(), nanos - run.startNanos, LookupJudge.describe(answer) + judgement.faults());
            checkNoneOverdue(subscription, answer);
        }
    }

    /** Checks the answer that each watch has now. A paused agent gives none. */
    void check() {
        for (Subscription each : watches()) {
            Lookup answer = each.answer;
            if (answer != null && !each.faulted && truth.isLive(each.key.agent) && !swarm.paused(each.key.agent)) {
                checkNoneOverdue(each, answer);
                Judgement judgement = judge.judge(each.key.service, answer, truth.watchedRound(each.key.agent));
                if (judgement.verdict() == Verdict.WRONG) {
                    report(each, OperationChecks.WHOLE, "has " + LookupJudge.describe(answer) + judgement.faults());
                }
            }
        }
    }

    private void checkNoneOverdue(Subscription subscription, Lookup answer) {
        int dead = judge.overdue(subscription.key.service, answer, swarm.rounds());
        if (dead >= 0) {
            report(
                    subscription,
                    OperationChecks.NO_DEAD,
                    "lists agent " + dead + ", which stopped in round " + truth.downRound(dead) + "; the bound is "
                            + truth.boundRounds() + " rounds");
        }
    }

    private void report(Subscription subscription, String invariant, String what) {
        if (!subscription.faulted) {
            subscription.faulted = true;
            checks.add(
                    invariant,
                    swarm.rounds(),
                    subscription.key.service + " at agent " + subscription.key.agent + " " + what);
        }
    }

    /** Returns a random running agent that a watch lists, in a group without a watch, or -1. */
    int watchedAgent(long randomBits) {
        int[] owners = watches().stream()
                .flatMapToInt(this::listed)
                .filter(owner -> swarm.running(owner)
                        && watches().stream()
                                .noneMatch(each -> each.process
                                                .roster()
                                                .find(swarm.population().id(owner))
                                        != null))
                .toArray();
        return owners.length == 0 ? -1 : owners[(int) (SplitMix64.unit(randomBits) * owners.length)];
    }

    private IntStream listed(Subscription subscription) {
        Lookup answer = subscription.answer;
        return answer == null ? IntStream.empty() : judge.listed(subscription.key.service, answer).stream();
    }

    private List<Subscription> watches() {
        return subscriptions.values().stream()
                .filter(each -> each.watch != null)
                .toList();
    }
}

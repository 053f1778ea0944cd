package io.murmur.sim.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.check.ConvergenceChecker;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.check.Room;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a swarm ends as good as new. Its rosters and tree must be in order throughout a window in which it sends no
 * more than an idle swarm. It must then agree, and spread a write as fast as a new swarm. If its values leave no room for
 * a write, it must only agree, except for the agents that are too small for them and say so.
 */
final class HealthCheck implements Expectation {
    static final String HEALTHY = "healthyWithinRounds";

    private static final long PURPOSE = 0x4EA17;
    private static final int WINDOW_ROUNDS = 50;
    private static final int FANOUT = 3;

    /** Even in a new swarm, a write now and then misses an agent, which then needs a repair. */
    private static final int PROBES_MAX = 2;

    /** A new swarm sends up to 5 with default groups, and 9 with the smallest, in which many agents lead. */
    private static final int IDLE_DATAGRAMS_PER_SECOND = 12;

    /** A datagram between two relayed agents is sent three times. */
    private static final int RELAYED_HOPS = 3;

    private final Scenario scenario;
    private final Swarm swarm;
    private final ObservedSwarm view;
    private final MembershipChecks memberships;
    private final TreeChecks tree;
    private final FaultInjector injector;
    private final Verdict verdict;

    private String trouble = "the run ended before its faults and writes did";
    private long windowRound;
    private @Nullable SwarmCounters window;
    private long probeRound;
    private int probes;
    private @Nullable Entry probe;
    private boolean healthy;
    private boolean overfull;
    private boolean over;

    HealthCheck(Scenario scenario, Swarm swarm, ObservedSwarm view, TreeChecks tree, FaultInjector injector) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.view = view;
        this.memberships = new MembershipChecks(swarm, view);
        this.tree = tree;
        this.injector = injector;
        this.verdict = new Verdict(scenario, swarm, this::symptoms);
    }

    @Override
    public void check() {
        if (over || swarm.rounds() <= scenario.quiescentFrom()) {
            return;
        }
        if (UpdateTracker.judged(swarm).limit(2).count() == 1
                && failing(agent -> agent.lifecycle() == Lifecycle.JOINING)
                        .findAny()
                        .isEmpty()
                && injector.running() == 1) {
            healthy = true; // its seeds are all gone, so it waits
            over = true;
            return;
        }
        if (probe != null) {
            awaitProbe(probe);
            return;
        }
        if (UpdateTracker.judged(swarm).findAny().isEmpty() && !swarm.allHonest()) { // only liars are left
            healthy = true;
            over = true;
            return;
        }
        boolean isLast = swarm.rounds()
                >= scenario.quiescentFrom() + scenario.expectations().healthyWithinRounds();
        checkWindow(isLast || swarm.rounds() >= scenario.roundsMax());
        over |= probe == null && isLast;
    }

    private void checkWindow(boolean isLast) {
        boolean passes = verdict.check();
        SwarmCounters since = window;
        if (!passes) {
            boolean breaks = since != null && !verdict.isTolerable();
            trouble = breaks || isLast ? verdict.describe() : trouble;
            window = breaks ? null : since;
        } else if (since == null) {
            trouble = windowRound == 0 ? "the swarm was in order only from round " + swarm.rounds() : trouble;
            window = swarm.counters();
            windowRound = swarm.rounds();
        } else if (swarm.rounds() - windowRound >= WINDOW_ROUNDS) {
            Symptom differing =
                    Symptom.of("agents whose state differs from the first", () -> ConvergenceChecker.differing(view));
            if (differing.isPresent()) {
                trouble = differing.describe(); // they do briefly whenever tombstones are collected
            } else if (!allHaveRoomForValues()) {
                healthy = true;
                overfull = true;
                over = true;
            } else if (failing(agent -> hasSpare(agent) || !Room.isShort(agent))
                    .findAny()
                    .isPresent()) {
                trouble = "an agent has no room for a write";
            } else {
                window = null;
                endWindow(since);
            }
        }
    }

    private List<Symptom> symptoms() {
        List<Symptom> all = new ArrayList<>();
        all.add(Symptom.of(
                "agents that are not ready",
                () -> failing(agent -> (agent.sync().isReady() && !agent.awaitsValues()) || isTooSmall(agent))));
        all.addAll(memberships.accurate(injector));
        if (scenario.hasTree()) {
            all.addAll(tree.oneTree());
            if (swarm.allHonest()) {
                all.add(tree.counted());
            }
            if (injector.leavesNoAbsence()) {
                all.add(tree.noneLost());
            }
        }
        return all;
    }

    private List<Agent> agents() {
        return UpdateTracker.judged(swarm).mapToObj(swarm::agent).toList();
    }

    /** Returns whether an incomplete agent lacks room for the values, or no agent has room for their tombstones too. */
    private boolean isTooSmall(Agent agent) {
        if (!agent.sync().isIncomplete()) {
            return false;
        }
        State all = Room.union(agents());
        return !Room.holdsValues(agent.state().limits().room(), all)
                || agents().stream()
                        .allMatch(each -> each.state().limits().room().fill(all.size(), all.bytes()) > 7 / 8.0);
    }

    private static boolean hasSpare(Agent agent) {
        return agent.capacity().fill(agent.state().size() + 2, agent.state().bytes() + 256) <= 1;
    }

    private boolean allHaveRoomForValues() {
        return failing(agent -> agent.sync().isReady()
                        && (hasSpare(agent) || Room.holdsValues(agent.capacity(), agent.state())))
                .findAny()
                .isEmpty();
    }

    private void endWindow(SwarmCounters since) {
        double seconds = (swarm.rounds() - windowRound)
                * swarm.plan().settings().gossip().intervalNanos()
                / 1e9;
        long senders =
                IntStream.range(0, swarm.capacity()).filter(swarm::running).count();
        double rate = (swarm.counters().sent() - since.sent()) / seconds / Math.max(1, senders);
        int hops = scenario.network().obstacles().isSet() ? RELAYED_HOPS : 1;
        // with a short retention, owners renew their keys every few seconds
        boolean renews =
                scenario.workload().ephemeral() > 0 && scenario.tuning().tombstoneMillis() > 0;
        if (rate > hops * IDLE_DATAGRAMS_PER_SECOND && !scenario.program().isSet() && !renews) {
            trouble = String.format(Locale.ROOT, "idle agents send %.1f datagrams a second", rate);
            return;
        }
        writeProbe();
    }

    private void writeProbe() {
        SeededChoice choice = new SeededChoice(swarm, PURPOSE);
        int writer = choice.member(choice.randomBits(swarm.rounds(), 0));
        Outcome outcome = writer < 0 ? null : swarm.put(writer, ("health" + probes++).getBytes(UTF_8), new byte[0]);
        probe = outcome instanceof Outcome.Written(Entry entry) ? entry : null;
        probeRound = swarm.rounds();
        trouble = "a write is " + (probe == null ? "rejected" : "slow");
    }

    private void awaitProbe(Entry entry) {
        Symptom slow = Symptom.of(
                "agents that a write did not reach in time",
                () -> failing(agent -> agent.state().get(entry.key()) != null));
        healthy = !slow.isPresent();
        trouble = slow.describe();
        int roundsMax = scenario.hopRounds()
                * Theory.roundsMax(swarm.capacity(), FANOUT, scenario.network().lossMax());
        over = healthy || swarm.rounds() - probeRound >= roundsMax;
        if (over && !healthy && probes < PROBES_MAX) {
            over = false;
            writeProbe();
        }
    }

    private IntStream failing(Predicate<Agent> condition) {
        return UpdateTracker.judged(swarm).filter(index -> !condition.test(Objects.requireNonNull(swarm.agent(index))));
    }

    /** Returns whether the check has ended because the swarm's values do not fit in every agent. */
    boolean isOverfull() {
        return overfull;
    }

    /** Returns whether this check has just written, which ends a calm period. */
    boolean wrote() {
        return probe != null && probeRound == swarm.rounds();
    }

    @Override
    public boolean isOver() {
        return over;
    }

    /** Returns the violation, if any. Call when the run has finished. */
    @Override
    public List<Violation> violations() {
        return healthy ? List.of() : List.of(new Violation(HEALTHY, swarm.rounds(), trouble));
    }
}

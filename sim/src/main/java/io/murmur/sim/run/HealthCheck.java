package io.murmur.sim.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.check.ConvergenceChecker;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a swarm ends as good as new. Its rosters and tree must be in order throughout a window in which it sends no
 * more than an idle swarm. It must then agree, and spread a write as fast as a new swarm.
 */
final class HealthCheck {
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

    private String trouble = "the run ended before its faults and writes did";
    private long windowRound;
    private @Nullable SwarmCounters window;
    private long probeRound;
    private int probes;
    private @Nullable Entry probe;
    private boolean healthy;
    private boolean over;

    HealthCheck(Scenario scenario, Swarm swarm, ObservedSwarm view) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.view = view;
        this.memberships = new MembershipChecks(swarm, view);
        this.tree = new TreeChecks(swarm);
    }

    /** Examines the swarm after a round. */
    void check(FaultInjector injector) {
        if (over || swarm.rounds() <= scenario.quiescentFrom()) {
            return;
        }
        if (judged().limit(2).count() == 1
                && all(agent -> agent.lifecycle() == Lifecycle.JOINING)
                && injector.running() == 1) {
            healthy = true; // its seeds are all gone, so it waits
            over = true;
            return;
        }
        if (probe != null) {
            awaitProbe(probe);
            return;
        }
        if (judged().findAny().isEmpty() && !swarm.allHonest()) { // only liars are left
            healthy = true;
            over = true;
            return;
        }
        String found = trouble(injector);
        SwarmCounters since = window;
        if (found != null) {
            trouble = found;
            window = null;
        } else if (since == null) {
            window = swarm.counters();
            windowRound = swarm.rounds();
        } else if (swarm.rounds() - windowRound >= WINDOW_ROUNDS) {
            if (ConvergenceChecker.disagreeing(view) == 0) {
                window = null;
                endWindow(since);
            } else {
                trouble = "the states differ"; // they do briefly whenever tombstones are collected
            }
        }
        over = probe == null
                && swarm.rounds()
                        >= scenario.quiescentFrom() + scenario.expectations().healthyWithinRounds();
    }

    private @Nullable String trouble(FaultInjector injector) {
        if (!all(agent -> agent.sync().isSynchronised())) {
            return "an agent is not ready";
        }
        if (!memberships.allKnown() || !memberships.deadKnown(List.copyOf(injector.crashed()))) {
            return "a roster is wrong";
        }

        if (scenario.hierarchy() == null) {
            return null;
        }
        if (!tree.isOneTree() || (swarm.allHonest() && !tree.isCounted())) {
            return "the agents are not one tree whose leader counts them all";
        }
        boolean accounted = endsWithForget() || (injector.crashed().isEmpty() && keepsAllDisks());
        return accounted && tree.isAnyLost() ? "a group is lost" : null;
    }

    private boolean endsWithForget() {
        return scenario.faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Forget && fault.to() == scenario.faultsEnd());
    }

    /** An agent that returns without its disk cannot tell which group it was in. */
    private boolean keepsAllDisks() {
        return scenario.faults().stream().noneMatch(fault -> fault instanceof Fault.Restart restart && !restart.kept());
    }

    private void endWindow(SwarmCounters since) {
        double seconds = (swarm.rounds() - windowRound)
                * swarm.plan().settings().gossip().intervalNanos()
                / 1e9;
        long senders =
                IntStream.range(0, swarm.capacity()).filter(swarm::running).count();
        double rate = (swarm.counters().sent() - since.sent()) / seconds / Math.max(1, senders);
        int hops = scenario.network().obstacles().isSet() ? RELAYED_HOPS : 1;
        if (rate > hops * IDLE_DATAGRAMS_PER_SECOND && !scenario.program().isSet()) {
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
        healthy = all(agent -> agent.state().get(entry.key()) != null);
        int roundsMax = scenario.hopRounds()
                * Theory.roundsMax(swarm.capacity(), FANOUT, scenario.network().lossMax());
        over = healthy || swarm.rounds() - probeRound >= roundsMax;
        if (over && !healthy && probes < PROBES_MAX) {
            over = false;
            writeProbe();
        }
    }

    private IntStream judged() {
        return IntStream.range(0, swarm.capacity()).filter(index -> UpdateTracker.judged(swarm, index));
    }

    private boolean all(Predicate<Agent> condition) {
        return judged().allMatch(index -> condition.test(Objects.requireNonNull(swarm.agent(index))));
    }

    /** Returns whether this check has just written, which ends a calm period. */
    boolean wrote() {
        return probe != null && probeRound == swarm.rounds();
    }

    boolean over() {
        return over;
    }

    /** Returns the violation, if any. Call when the run has finished. */
    List<Violation> violations() {
        return healthy ? List.of() : List.of(new Violation(HEALTHY, swarm.rounds(), trouble));
    }
}

package io.murmur.sim.operation;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.State;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.footprint.Footprint;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Turns the results of operations into violations of invariants and expectations. */
final class OperationChecks {
    static final String WHOLE = "no partial answer is called whole";
    static final String NO_DEAD = "no dead instance is listed";
    static final String BOUNDED = "no agent's state grows with the swarm";
    static final String EXPECT = "expect";

    private static final double NANOS_PER_MILLI = 1e6;

    /** How much more heap a leader may need than the median agent. */
    private static final long LEADER_BYTES_MAX = 16L << 20;

    /** A group that has just split, or taken in another, still has the facts of its former members. */
    private static final int GROUPS_OF_FACTS = 2;

    private static final int REPORTED_MAX = 10;

    private final Swarm swarm;
    private final List<Violation> violations = new ArrayList<>();

    /** Whether the previous check found too many facts. */
    private boolean exceeded;

    OperationChecks(Swarm swarm) {
        this.swarm = swarm;
    }

    /** Checks a run's result at the end of the simulation. */
    void check(Run run, OperationResult result, int agents) {
        Operation.Expected expected = run.expected;
        String name = (result.kind() + " " + result.what()).strip() + " at agent " + result.agent();
        String verdict = result.verdict().name().toLowerCase(Locale.ROOT);
        double millis = result.nanos() / NANOS_PER_MILLI;
        if (result.verdict() == Verdict.WRONG) {
            add(WHOLE, result.round(), name + " answered " + result.answer());
        } else if (result.verdict() == Verdict.UNFINISHED && !run.optional) {
            add(EXPECT, result.round(), name + " had no answer when the run ended");
        } else if (expected.exact() && result.verdict() != Verdict.EXACT) {
            add(EXPECT, result.round(), name + " is " + verdict + ", not exact: " + result.answer());
        }
        if (expected.withinMillis() > 0 && millis > expected.withinMillis()) {
            add(EXPECT, result.round(), name + " took " + Math.round(millis) + " ms, not " + expected.withinMillis());
        }
        long datagramsMax = (long) (expected.datagramsPerAgent() * agents);
        if (expected.datagramsPerAgent() > 0 && result.datagrams() > datagramsMax) {
            add(EXPECT, result.round(), name + " took " + result.datagrams() + " datagrams, not " + datagramsMax);
        }
    }

    void check(Footprint footprint) {
        long more = footprint.heaviest().heapBytes() - footprint.median().heapBytes();
        if (more > LEADER_BYTES_MAX) {
            add(BOUNDED, footprint.to(), "a leader retains " + more + " bytes more than the median agent");
        }
    }

    /**
     * Checks that no agent holds more facts than its group can have published. A group that many agents join at once is
     * too large until it has split, and one check after that may fail.
     */
    @SuppressWarnings("ReferenceEquality") // neighbours share one state
    void checkFacts(int members, int perGroup) {
        int max = GROUPS_OF_FACTS * perGroup;
        State last = null;
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = swarm.running(index) ? swarm.agent(index) : null;
            if (agent != null && agent.state() != last && agent.state().size() > max) {
                last = agent.state();
                int[] facts = new int[1];
                last.trie().forEach(entry -> facts[0] += entry.isTombstone() || FactNames.of(entry) == null ? 0 : 1);
                if (facts[0] > Math.max(max, (long) perGroup * agent.roster().size() / members)) {
                    if (exceeded) {
                        add(
                                BOUNDED,
                                swarm.rounds(),
                                "agent %d has %d facts; the bound is %d".formatted(index, facts[0], max));
                    }
                    exceeded = true;
                    return;
                }
            }
        }
        exceeded = false;
    }

    void add(String invariant, long round, String what) {
        if (violations.stream()
                        .filter(other -> other.invariant().equals(invariant))
                        .count()
                < REPORTED_MAX) {
            violations.add(new Violation(invariant, round, what));
        }
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }
}

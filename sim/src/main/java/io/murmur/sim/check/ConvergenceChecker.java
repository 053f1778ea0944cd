package io.murmur.sim.check;

import io.murmur.hierarchical.aggregate.AggregateKey;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Invariant 4: without a partition, all live agents converge on one root within a bounded number of rounds after the
 * last write. Collecting tombstones raises the watermark and so changes the root, which restarts the count. So
 * does a result that the leader of the swarm publishes for an aggregate.
 */
public final class ConvergenceChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("all agree when calm");
    private final int roundsMax;
    private long watermark = Version.NEVER;
    private long raisedRound;
    private long resultVersion = Version.NEVER;
    private long resultRound = Integer.MIN_VALUE;

    public ConvergenceChecker(int roundsMax) {
        this.roundsMax = roundsMax;
    }

    @Override
    public String invariant() {
        return findings.invariant();
    }

    @Override
    public void check(ObservedSwarm view) {
        long highest = highest(view);
        if (highest > watermark) {
            watermark = highest;
            raisedRound = view.round();
        }
        long calm =
                Math.min(view.calmRounds(), watermark == Version.NEVER ? Long.MAX_VALUE : view.round() - raisedRound);
        if (calm <= roundsMax || view.round() - resultRound <= roundsMax) {
            return;
        }
        int disagreeing = disagreeing(view);
        long newest = disagreeing == 0 ? resultVersion : newestResult(view);
        if (newest > resultVersion) {
            resultVersion = newest;
            resultRound = view.round();
        } else if (disagreeing > 0) {
            findings.add(
                    view.round(),
                    disagreeing + " live agents still hold another root than the first, " + calm
                            + " calm rounds on; the bound is " + roundsMax);
        }
    }

    @SuppressWarnings("ReferenceEquality") // neighbours share one state
    private static long newestResult(ObservedSwarm view) {
        LongAccumulator newest = new LongAccumulator(Math::max, Version.NEVER);
        State last = null;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.running(agent) ? view.state(agent) : null;
            if (state != null && state != last) {
                last = state;
                state.forEach(
                        Scope.SWARM,
                        entry -> newest.accumulate(
                                AggregateKey.RESULT.nameIn(entry) == null ? Version.NEVER : entry.version()));
            }
        }
        return newest.get();
    }

    private static long highest(ObservedSwarm view) {
        long highest = Version.NEVER;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.running(agent) ? view.state(agent) : null;
            highest = state == null ? highest : Math.max(highest, state.watermark());
        }
        return highest;
    }

    /**
     * Returns the number of live agents whose root differs from the first live agent's. Entries of scope group need
     * only match those of the first agent in the same group. So does the watermark if liars may have raised it.
     */
    public static int disagreeing(ObservedSwarm view) {
        State first = null;
        Map<Long, State> firstByGroup = new HashMap<>();
        Hasher hasher = new Hasher();
        int count = 0;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.running(agent) ? view.state(agent) : null;
            first = first == null ? state : first;
            if (state != null && first != null) {
                boolean grouped = state.size(Scope.GROUP) > 0 || first.size(Scope.GROUP) > 0 || !view.allHonest();
                State peer = grouped ? firstByGroup.computeIfAbsent(view.group(agent), _ -> state) : first;
                boolean agrees = state.equals(peer)
                        && (!grouped || state.root(Scope.SWARM, hasher).equals(first.root(Scope.SWARM, hasher)));
                count += agrees ? 0 : 1;
            }
        }
        return count;
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}

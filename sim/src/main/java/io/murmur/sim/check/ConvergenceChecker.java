package io.murmur.sim.check;

import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.List;

/**
 * Invariant 4: without a partition, all live agents converge on one root within a bounded number of rounds after the
 * last write. Collecting tombstones raises the watermark and so changes the root, which restarts the count.
 */
public final class ConvergenceChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("all agree when calm");
    private final int roundsMax;
    private long watermark = Version.NEVER;
    private long raisedRound;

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
        if (calm <= roundsMax) {
            return;
        }
        int disagreeing = disagreeing(view);
        if (disagreeing > 0) {
            findings.add(
                    view.round(),
                    disagreeing + " live agents still hold another root than the first, " + calm
                            + " calm rounds on; the bound is " + roundsMax);
        }
    }

    private static long highest(ObservedSwarm view) {
        long highest = Version.NEVER;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.running(agent) ? view.state(agent) : null;
            highest = state == null ? highest : Math.max(highest, state.watermark());
        }
        return highest;
    }

    /** Returns the number of live agents whose root differs from the first live agent's. */
    public static int disagreeing(ObservedSwarm view) {
        State first = null;
        int count = 0;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.running(agent) ? view.state(agent) : null;
            first = first == null ? state : first;
            if (state != null && !state.equals(first)) {
                count++;
            }
        }
        return count;
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}

package io.murmur.sim.check;

import io.murmur.protocol.gossip.GossipSettings;
import java.util.List;
import java.util.stream.Stream;

/** All checkers of one run. */
public final class Checkers {
    private final List<Checker> all;
    private final List<Checker> cheap;

    /**
     * Creates the standard checkers.
     *
     * @param cheap additional checkers that are cheap enough to run every round at any swarm size
     */
    public Checkers(Bounds bounds, Removals removals, List<Checker> cheap) {
        this.cheap = List.copyOf(cheap);
        GossipSettings gossip = bounds.settings().gossip();
        all = List.of(
                new MonotonicVersionChecker(gossip),
                new DurabilityChecker(gossip, removals),
                new ReadinessChecker(gossip),
                new IntegrityChecker(),
                new StateEqualityChecker(),
                new ConvergenceChecker(bounds.agreementRounds(), bounds.reunionRounds()),
                new FailureDetectionChecker(bounds.deathRounds(), bounds.refutationRounds(), bounds.probeRounds()),
                new BoundsChecker(bounds),
                new SingleLeaderChecker());
    }

    /** Runs the cheap checkers. */
    public void checkCheap(ObservedSwarm view) {
        cheap.forEach(checker -> checker.check(view));
    }

    /** Runs the standard checkers. */
    public void check(ObservedSwarm view) {
        ObservedSwarm captured = view.captured();
        all.forEach(checker -> checker.check(captured));
    }

    public List<Violation> violations() {
        return Stream.concat(cheap.stream(), all.stream())
                .flatMap(checker -> checker.violations().stream())
                .toList();
    }
}

package io.murmur.sim.check;

import io.murmur.protocol.gossip.GossipSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** All checkers of one run. Each keeps its own violations. */
public final class Checkers {
    private final IntegrityChecker integrity = new IntegrityChecker();
    /** The checkers that compare a round with the one before. */
    private final List<Checker> comparing = new ArrayList<>();

    private final List<Checker> all = new ArrayList<>();
    private final Bounds bounds;
    private final List<Checker> cheap;
    private long rounds;

    /**
     * Creates the standard checkers.
     *
     * @param cheap additional checkers that are cheap enough to run every round at any swarm size
     * @param agentsStart false if no agent can start, and so none can turn ready
     */
    public Checkers(Bounds bounds, Removals removals, List<Checker> cheap, boolean agentsStart) {
        this.bounds = bounds;
        this.cheap = List.copyOf(cheap);
        GossipSettings gossip = bounds.settings().gossip();
        comparing.add(new MonotonicVersionChecker(gossip, removals));
        comparing.add(new DurabilityChecker(gossip, removals));
        if (agentsStart) {
            comparing.add(new ReadinessChecker(gossip));
        }
        all.addAll(comparing);
        all.addAll(List.of(
                integrity,
                new StateEqualityChecker(),
                new ConvergenceChecker(bounds.agreementRounds(), bounds.reunionRounds()),
                new FailureDetectionChecker(bounds.deathRounds(), bounds.refutationRounds(), bounds.probeRounds()),
                new BoundsChecker(bounds),
                new SingleLeaderChecker()));
    }

    /** Records the states with which the first round is compared. */
    public void start(ObservedSwarm view) {
        comparing.forEach(checker -> checker.check(view));
    }

    /** Runs the cheap checkers. */
    public void checkCheap(ObservedSwarm view) {
        cheap.forEach(checker -> checker.check(view));
    }

    /** Runs the standard checkers. */
    public void check(ObservedSwarm view) {
        ObservedSwarm captured = view.captured();
        all.forEach(checker -> checker.check(captured));
        rounds++;
    }

    /** After a sample has passed, checks what the final states of all agents show by themselves. */
    public void finish(ObservedSwarm complete) {
        if (violations().isEmpty()) {
            List<Checker> last = List.of(new IntegrityChecker(), new StateEqualityChecker(), new BoundsChecker(bounds));
            last.forEach(checker -> checker.check(complete));
            all.addAll(last);
        }
    }

    public Coverage coverage(Sample sample) {
        return new Coverage(rounds, sample.size(), sample.parts(), integrity.statesRehashed());
    }

    public List<Violation> violations() {
        return Stream.concat(cheap.stream(), all.stream())
                .flatMap(checker -> checker.violations().stream())
                .toList();
    }
}

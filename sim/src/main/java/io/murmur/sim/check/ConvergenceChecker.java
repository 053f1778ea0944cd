package io.murmur.sim.check;

import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 4: without a partition, all live agents converge on one root within a bounded number of rounds after the
 * last write. Agents also change the root by collecting tombstones, deleting expired keys, changing groups and forgetting members, which restarts the count. So
 * does a result that the leader of the swarm publishes for an aggregate.
 *
 * <p>After a fault, agents that are not peers get longer to find each other, and need a running seed for that.
 * So do agents that have been incomplete. While they are, they answer nothing, and need not agree.
 */
public final class ConvergenceChecker extends Checker {

    /** The minute for which tombstones are kept, the 64 s until a full agent retries, and a minute for the repairs. */
    private static final int CROWDED_ROUNDS = 920;

    private final int roundsMax;
    private final int reunionRounds;
    private Totals totals = new Totals(0, 0, 0);
    private int slots;
    private long raisedRound = Integer.MIN_VALUE;
    private long apartRound = Integer.MIN_VALUE;
    private long crowdedRound = Integer.MIN_VALUE;
    private long resultVersion = Version.NEVER;
    private long resultRound = Integer.MIN_VALUE;

    /** The smallest state since the last disturbance. Below the watermark, an expiry removes a key without a tombstone. */
    private int fewest;

    /** @param membership a checksum of all groups, roster sizes, members that have not left and live jobs, whose facts go with them; 0 before the first check */
    private record Totals(long watermarks, long membership, int tombstones) {
        Totals plus(Totals other) {
            return new Totals(
                    watermarks + other.watermarks,
                    membership + other.membership,
                    Math.max(tombstones, other.tombstones));
        }
    }

    public ConvergenceChecker(int roundsMax, int reunionRounds) {
        super("all agree when calm");
        this.reunionRounds = reunionRounds;
        this.roundsMax = roundsMax;
    }

    @Override
    public void check(ObservedSwarm view) {
        noteOwnChanges(view);
        long calm = Math.min(view.calmRounds(), view.round() - raisedRound);
        if (calm <= roundsMax || view.round() - resultRound <= roundsMax) {
            return;
        }
        if (calm <= CROWDED_ROUNDS && view.round() - crowdedRound <= CROWDED_ROUNDS) {
            return;
        }
        int disagreeing = disagreeing(view);
        if (disagreeing > 0 && reunionRounds > 0 && (calm <= reunionRounds || !view.seedsRun()) && peersAgree(view)) {
            apartRound = view.round();
        }
        if (view.round() - apartRound <= roundsMax) {
            return;
        }
        long newest = disagreeing == 0 ? resultVersion : newestResult(view);
        if (newest > resultVersion) {
            resultVersion = newest;
            resultRound = view.round();
        } else if (disagreeing > 0) {
            report(
                    view,
                    disagreeing + " live agents, such as agent "
                            + differing(view).min().orElseThrow() + ", still hold another root than the first, " + calm
                            + " calm rounds on; the bound is " + roundsMax);
        }
    }

    /** Returns whether every agent has the state of the running members that it lists as alive. */
    private static boolean peersAgree(ObservedSwarm view) {
        return IntStream.range(0, view.slots())
                .map(view::agentAt)
                .filter(view::running)
                .noneMatch(agent -> {
                    Roster roster = view.roster(agent);
                    return roster != null
                            && roster.any(member -> {
                                int peer = view.indexOf(member);
                                State theirs = member.status().live() && view.running(peer) ? view.state(peer) : null;
                                return theirs != null && !theirs.equals(view.state(agent));
                            });
                });
    }

    @SuppressWarnings("ReferenceEquality") // neighbours share one state
    private static long newestResult(ObservedSwarm view) {
        LongAccumulator newest = new LongAccumulator(Math::max, Version.NEVER);
        State last = null;
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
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

    /** An agent that has just entered the sample is no change. */
    private void noteOwnChanges(ObservedSwarm view) {
        int known = slots == 0 ? view.slots() : slots;
        fewest = view.calmRounds() == 0 ? Integer.MAX_VALUE : fewest;
        Totals now = totals(view, 0, known);
        boolean changed = now.watermarks != totals.watermarks
                || now.tombstones > totals.tombstones
                || (totals.membership != 0 && now.membership != totals.membership);
        raisedRound = changed ? view.round() : raisedRound;
        slots = view.slots();
        totals = now.plus(totals(view, known, slots));
    }

    private Totals totals(ObservedSwarm view, int from, int to) {
        long raised = 0;
        long sum = 0;
        int most = 0;
        for (int slot = from; slot < to; slot++) {
            int agent = view.agentAt(slot);
            State state = view.running(agent) ? view.state(agent) : null;
            if (state != null) {
                Roster roster = view.roster(agent);
                raised += state.watermark();
                sum += view.group(agent)
                        + (roster == null ? 0 : roster.size() + roster.live() + roster.dead() + roster.ephemeral());
                most = Math.max(most, state.tombstones());
                raisedRound = state.size() < fewest ? view.round() : raisedRound;
                fewest = Math.min(fewest, state.size());
                crowdedRound = view.isIncomplete(agent) ? view.round() : crowdedRound;
            }
        }
        return new Totals(raised, sum, most);
    }

    /**
     * Returns the number of live agents whose root differs from the first live agent's. Entries of scope group and
     * the watermark need only match those of the first agent in the same group.
     */
    public static int disagreeing(ObservedSwarm view) {
        return (int) differing(view).count();
    }

    /** Returns the agents that {@link #disagreeing} counts. */
    public static IntStream differing(ObservedSwarm view) {
        if (allEqual(view)) {
            return IntStream.empty();
        }
        State first = null;
        Map<Long, State> firstByGroup = new HashMap<>();
        Hasher hasher = new Hasher();
        BitSet differing = new BitSet();
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            State state = served(view, agent);
            first = first == null ? state : first;
            if (state != null && first != null) {
                boolean agrees = state.equals(firstByGroup.computeIfAbsent(view.group(agent), _ -> state))
                        && state.root(Scope.SWARM, hasher).equals(first.root(Scope.SWARM, hasher));
                differing.set(agent, !agrees);
            }
        }
        return differing.stream();
    }

    private static @Nullable State served(ObservedSwarm view, int agent) {
        return view.running(agent) && !view.isIncomplete(agent) ? view.state(agent) : null;
    }

    private static boolean allEqual(ObservedSwarm view) {
        State first = null;
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            State state = served(view, agent);
            first = first == null ? state : first;
            if (state != null && !state.equals(first)) {
                return false;
            }
        }
        return true;
    }
}

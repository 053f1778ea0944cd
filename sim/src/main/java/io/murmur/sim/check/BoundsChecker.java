package io.murmur.sim.check;

import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Invariant 6: datagrams per round, entries, bytes and members stay within their limits, whatever peers send. */
public final class BoundsChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("bounds hold");
    private final Bounds bounds;
    private final Map<Integer, Limits> capacities = new HashMap<>();
    private int[] sent = new int[0];
    private long lastCheckedRound;

    public BoundsChecker(Bounds bounds) {
        this.bounds = bounds;
    }

    @Override
    public String invariant() {
        return findings.invariant();
    }

    @Override
    public void check(ObservedSwarm view) {
        int known = sent.length;
        if (known != view.slots()) {
            sent = Arrays.copyOf(sent, view.slots());
        }
        long rounds = Math.max(1, view.round() - lastCheckedRound);
        lastCheckedRound = view.round();
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            int total = view.sent(agent);
            checkLimit(
                    view,
                    agent,
                    "datagrams since the last look",
                    total - sent[slot],
                    (slot < known ? rounds : Math.max(1, view.round())) * bounds.datagramsPerRound());
            sent[slot] = total;
            State state = view.state(agent);
            Roster roster = view.roster(agent);
            if (state != null && roster != null) {
                checkState(view, agent, state, bounds.settings().limits());
                checkState(view, agent, state, capacity(agent, state.limits()));
                checkLimit(
                        view,
                        agent,
                        "members",
                        roster.size(),
                        bounds.settings().membership().membersMax());
            }
        }
    }

    /** A rejoin gives an agent room for its old values, which it keeps if the swarm still has them. */
    private Limits capacity(int agent, Limits limits) {
        if (limits.equals(bounds.settings().limits())) {
            return limits;
        }
        return capacities.merge(agent, limits, (one, other) -> other.fill(1, 1) < one.fill(1, 1) ? other : one);
    }

    private void checkState(ObservedSwarm view, int agent, State state, Limits limits) {
        checkLimit(view, agent, "entries", state.size(), withReserve(limits.entriesMax()));
        checkLimit(view, agent, "bytes of state", state.bytes(), withReserve(limits.stateBytesMax()));
        checkLimit(
                view,
                agent,
                "bytes of memory",
                Limits.memoryBytes(state.size(), state.bytes()),
                withReserve(limits.memoryBytesMax()));
    }

    /** The entries that govern the swarm may exceed a capacity by an eighth, and a full agent's updates by a sixteenth. */
    private static long withReserve(long capacity) {
        return capacity + Math.min(capacity / 8 + capacity / 16, Long.MAX_VALUE - capacity);
    }

    private void checkLimit(ObservedSwarm view, int agent, String what, long value, long max) {
        if (value > max) {
            findings.add(view.round(), "agent " + agent + " has " + value + " " + what + "; the bound is " + max);
        }
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}

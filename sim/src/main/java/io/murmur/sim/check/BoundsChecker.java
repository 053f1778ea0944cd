package io.murmur.sim.check;

import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.Arrays;

/** Invariant 6: datagrams per round, entries, bytes and members stay within their limits, whatever peers send. */
public final class BoundsChecker extends Checker {
    private final Bounds bounds;
    private int[] sent = new int[0];
    private long lastCheckedRound;

    public BoundsChecker(Bounds bounds) {
        super("bounds hold");
        this.bounds = bounds;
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
                checkState(
                        view,
                        agent,
                        state,
                        state.limits().within(bounds.settings().limits()));
                checkLimit(
                        view,
                        agent,
                        "members",
                        roster.size(),
                        bounds.settings().membership().membersMax());
            }
        }
    }

    private void checkState(ObservedSwarm view, int agent, State state, Limits limits) {
        checkLimit(view, agent, "entries", state.size(), withMargin(limits.entriesMax()));
        checkLimit(view, agent, "bytes of state", state.bytes(), withMargin(limits.stateBytesMax()));
        checkLimit(
                view,
                agent,
                "bytes of memory",
                Limits.memoryBytes(state.size(), state.bytes()),
                withMargin(limits.memoryBytesMax()));
    }

    /** An agent accepts twice its limits and a sixteenth. Governing entries and its own deletions may each add an eighth. */
    private static long withMargin(long limit) {
        return (long) (limit * (2 + 1 / 16.0 + 2 / 8.0));
    }

    private void checkLimit(ObservedSwarm view, int agent, String what, long value, long max) {
        if (value > max) {
            report(view, "agent " + agent + " has " + value + " " + what + "; the bound is " + max);
        }
    }
}

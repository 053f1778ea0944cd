package io.murmur.sidecar.host.node;

import io.murmur.config.Capacity;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;

/** Raises {@link Trouble#MEMORY} while an agent rejects writes for lack of capacity, or soon will. */
public final class MemoryTrouble implements Observer {
    private final Troubles troubles;
    private volatile boolean rejected;

    /** Whether an entry was rejected since the trouble was raised. */
    private boolean full;

    public MemoryTrouble(Troubles troubles) {
        this.troubles = troubles;
    }

    @Override
    public void event(Event event) {
        rejected |= (event instanceof Event.WriteRejected(WriteRejection reason) && reason == WriteRejection.FULL)
                || (event instanceof Event.EntryIgnored ignored && ignored.reason() == IgnoreReason.FULL);
    }

    /** Raises the trouble above 15/16 of a limit or after a rejection, and clears it at 14/16. Called periodically. */
    public void check(View view, MemoryBudget budget) {
        boolean refuses = rejected || view.isIncomplete();
        rejected = false;
        double fill = Math.max(budget.fill(), view.home().fill());
        if (refuses || fill > 15 / 16.0) {
            full |= refuses;
            String state = full || fill > 1 ? "the agent is full: it rejects writes" : "the agent is nearly full";
            troubles.raise(Trouble.MEMORY, state + advice(view) + " or raise " + reachedLimit(view, budget));
        } else if (fill <= 14 / 16.0) {
            full = false;
            troubles.clear(Trouble.MEMORY, "the agent is no longer full");
        }
    }

    private static String advice(View view) {
        State state = view.state();
        return state.tombstones() > state.size() / 4
                ? "; deleted keys take the room, so wait until their tombstones are collected,"
                : "; delete entries";
    }

    private static String reachedLimit(View view, MemoryBudget budget) {
        State state = view.state();
        Limits limits = budget.writable();
        if (state.size() > limits.entriesMax() * 15L / 16) {
            return "its limits: limits.entries is " + limits.entriesMax();
        }
        if (state.bytes() > limits.stateBytesMax() * 15L / 16) {
            return "its limits: limits.state is " + limits.stateBytesMax() + " bytes";
        }
        Capacity swarm = budget.swarm();
        // A larger capacity helps neither a small agent, nor one that lacks entries or is full of its own.
        return swarm == null
                        || budget.heap().holds().isBelow(swarm)
                        || view.isIncomplete()
                        || view.home().fill() > 14 / 16.0
                ? "its limits: " + budget.heap()
                : "the swarm's capacity of " + swarm + ", with the heaps that it needs: see `murmur capacity`";
    }
}

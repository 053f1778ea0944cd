package io.murmur.sidecar.host.node;

import io.murmur.config.HeapShares;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;

/**
 * Raises {@link Trouble#MEMORY} while an agent is full or nearly full. A full agent rejects local writes and drops
 * remote ones.
 */
public final class MemoryTrouble implements Observer {
    private final HeapShares heap;
    private final Troubles troubles;
    private volatile boolean rejected;

    /** Whether an entry was rejected since the trouble was raised. */
    private boolean full;

    public MemoryTrouble(HeapShares heap, Troubles troubles) {
        this.heap = heap;
        this.troubles = troubles;
    }

    @Override
    public void event(Event event) {
        rejected |= (event instanceof Event.WriteRejected(WriteRejection reason) && reason == WriteRejection.FULL)
                || (event instanceof Event.EntryIgnored ignored && ignored.reason() == IgnoreReason.FULL);
    }

    /** Raises the trouble above 15/16 of a limit or after a rejection, and clears it at 14/16. Called periodically. */
    public void check(View view) {
        boolean justRejected = rejected;
        rejected = false;
        if (justRejected || isFilled(view, 15)) {
            full |= justRejected;
            String state = full
                    ? "the agent is full: it rejects writes and may miss those of others"
                    : "the agent is nearly full";
            troubles.raise(
                    Trouble.MEMORY, state + advice(view) + " or raise its limits: " + reachedLimit(view.state()));
        } else if (!isFilled(view, 14)) {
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

    private String reachedLimit(State state) {
        Limits limits = heap.entries();
        if (state.size() > limits.entriesMax() * 15L / 16) {
            return "limits.entries is " + limits.entriesMax();
        }
        return state.bytes() > limits.stateBytesMax() * 15L / 16
                ? "limits.state is " + limits.stateBytesMax() + " bytes"
                : heap.toString();
    }

    /** Returns whether the entries exceed the given fraction of any limit. */
    private boolean isFilled(View view, int sixteenths) {
        return isFilled(view.state(), heap.entries(), sixteenths) || isFilled(view.home(), heap.home(), sixteenths);
    }

    private static boolean isFilled(State state, Limits limits, int sixteenths) {
        return limits.fill(state.size(), state.bytes()) > sixteenths / 16.0;
    }
}

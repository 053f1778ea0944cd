package io.murmur.crdt;

import io.murmur.crdt.counter.AddOutcome;
import io.murmur.crdt.counter.Addition;
import io.murmur.crdt.counter.CounterExpirer;
import io.murmur.crdt.counter.CounterFolder;
import io.murmur.crdt.counter.CounterWriter;
import io.murmur.crdt.counter.Deadline;
import io.murmur.crdt.counter.Fences;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** The counters, sets, maps, maxima and minima at one agent. Created when the agent first meets one. */
public final class MergingValues {
    /** The longest wait for another agent to delete a fenced base. All may have it, and few should write. */
    private static final long FENCE_WAIT_NANOS_MAX = 10_000_000_000L;

    private static final long FENCE_TURN = 1;

    private final AgentContext local;
    private Parts parts = Parts.NONE;
    private boolean fenceTimerSet;

    /** Null until this agent adds to a counter. */
    private @Nullable CounterWriter counters;

    /** Null until this agent has settled while there is a counter. */
    private @Nullable CounterFolder folder;

    /** Null until this agent meets a short share. */
    private @Nullable CounterFolder shortFolder;
    /** Null until this agent meets a deadline. */
    private @Nullable CounterExpirer expirer;
    /** Null until the agent meets a part of another kind than a counter. */
    private @Nullable Sweeper sweeper;

    public MergingValues(AgentContext local) {
        this.local = local;
    }

    /** Returns the component of an agent, flat or in a tree. */
    public static MergingValues of(Agent agent) {
        if (agent.extension() instanceof MergingExtension extension) {
            return extension.merging();
        }
        throw new IllegalArgumentException("this agent has no extension for values that merge");
    }

    /** Returns the index of the agent's current state. */
    public Parts parts() {
        parts = parts.after(local.state());
        return parts;
    }

    /** Changes a set, a map, a maximum or a minimum, or deletes a counter. */
    public ChangeOutcome apply(Agent agent, long nowNanos, ValueChange change) {
        local.now(nowNanos);
        if (change instanceof ValueChange.DeleteCounter) {
            flush(agent, nowNanos);
        }
        return new ValueWriter(local, agent, parts()).apply(change);
    }

    /** Adds to a counter, as {@link CounterWriter#add} describes. */
    public AddOutcome add(Agent agent, long nowNanos, String counter, long amount, @Nullable String id) {
        return add(agent, nowNanos, counter, new Addition(amount, id, Long.MAX_VALUE, 0));
    }

    /** Likewise, for a retry or with a TTL. */
    public AddOutcome add(Agent agent, long nowNanos, String counter, Addition addition) {
        local.now(nowNanos);
        if (counters == null) {
            counters = new CounterWriter(local, parts());
        }
        return counters.add(agent, parts(), counter, addition);
    }

    /**
     * Writes the additions that were acknowledged from memory, and returns whether there were any. A host calls this
     * before it saves the state.
     */
    public boolean flush(Agent agent, long nowNanos) {
        local.now(nowNanos);
        return counters != null && counters.flush(agent);
    }

    /** Writes the additions that were acknowledged from memory, because the agent is leaving. */
    public void leave() {
        if (counters != null) {
            counters.flush();
        }
    }

    /** Folds counters when it is this agent's turn. See {@link Extension#onSettled}. */
    public void onSettled(long settledMillis, long retentionMillis) {
        if (folder == null && parts().count(ValueKind.COUNTER) > 0) {
            folder = new CounterFolder(local, false);
        }
        if (folder != null && folder.isDue(retentionMillis)) {
            folder.fold(parts(), settledMillis, retentionMillis);
        }
    }

    /** Folds the shares of ephemeral members, and deletes expired counters. See {@link Extension#onConnected}. */
    public void onConnected(long spreadMillis, long waitMillis) {
        if (shortFolder != null && shortFolder.isDue(waitMillis)) {
            shortFolder.fold(parts(), spreadMillis, waitMillis);
        }
        expire(spreadMillis, waitMillis);
    }

    void expire(long spreadMillis, long waitMillis) {
        if (expirer != null) {
            expirer.expire(parts(), spreadMillis, waitMillis);
        }
    }

    /** Handles an entry with the key of a part, which was written, received, or restored at the start. */
    public void onPart(Entry entry) {
        if (counters != null) {
            counters.onPart(entry);
        }
        Part part = Part.readKey(entry);
        if (part != null && part.kind() == ValueKind.COUNTER) {
            if (shortFolder == null && CounterFolder.isShort(entry)) {
                shortFolder = new CounterFolder(local, true);
            }
            if (expirer == null && Deadline.millis(Part.read(entry)) > 0) {
                expirer = new CounterExpirer(local);
            }
            if (Fences.isFenceOrBase(part) && Fences.enforce(local, parts(), part.name(), true) && !fenceTimerSet) {
                fenceTimerSet = true;
                long waitNanos = local.random().staggered(FENCE_WAIT_NANOS_MAX);
                local.schedule(waitNanos, Timer.token(TimerKinds.COUNTERS, FENCE_TURN));
            }
        } else if (part != null && !entry.isTombstone()) {
            if (sweeper == null) {
                sweeper = new Sweeper(local);
            }
            sweeper.wake();
        }
    }

    /** Handles a timer of kind {@link TimerKinds#MERGING} or {@link TimerKinds#COUNTERS}. */
    public void fire(long token) {
        if (token == Timer.token(TimerKinds.COUNTERS, FENCE_TURN)) {
            fenceTimerSet = false;
            for (String name : parts().names(ValueKind.COUNTER, null, Integer.MAX_VALUE)) {
                Fences.enforce(local, parts(), name, false);
            }
        } else if (Timer.kind(token) == TimerKinds.COUNTERS && counters != null) {
            counters.fire();
        } else if (Timer.kind(token) == TimerKinds.MERGING && sweeper != null) {
            sweeper.fire(Timer.turn(token), parts());
        }
    }
}

package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that deleted keys are not resurrected after their tombstones are collected. Once an agent has dropped a
 * deleted key, or adopted a watermark above the deletion, it must never have that key again. An agent that returns with
 * the key may keep it until then. A restart resets an agent's history.
 */
final class ResurrectionChecker {
    private final Swarm swarm;
    private final WorkloadDriver writers;
    private final @Nullable History[] histories;
    private List<Entry> tombstones = List.of();
    private final BitSet resurrected = new BitSet();

    /** One agent since its last start: the tombstones whose keys it has had, and those that it has collected. */
    private static final class History {
        private final Agent agent;
        private final Set<Entry> held = new HashSet<>();
        private final Set<Entry> collected = new HashSet<>();
        private @Nullable State seen;

        History(Agent agent) {
            this.agent = agent;
        }

        /** Returns whether a key has reappeared after the agent collected its tombstone. */
        boolean isResurrected(Entry tombstone, State state) {
            Entry now = state.get(tombstone.key());
            if (now != null) {
                held.add(tombstone);
                return collected.contains(tombstone) && !now.isTombstone();
            }
            if (held.contains(tombstone) || tombstone.version() <= state.watermark()) {
                collected.add(tombstone);
            }
            return false;
        }
    }

    ResurrectionChecker(Swarm swarm, WorkloadDriver writers) {
        this.writers = writers;
        this.swarm = swarm;
        this.histories = new History[swarm.capacity()];
    }

    /** Checks every agent's state after a round. */
    @SuppressWarnings("ReferenceEquality") // the same object has been checked already
    void check() {
        List<Entry> deletions = writers.deletions();
        boolean same = deletions.equals(tombstones);
        tombstones = deletions;
        for (int index = 0; index < histories.length; index++) {
            Agent agent = UpdateTracker.judged(swarm, index) ? swarm.agent(index) : null;
            if (agent != null) {
                History history = history(index, agent);
                State state = agent.state();
                if (!same || history.seen != state) {
                    if (deletions.stream().anyMatch(tombstone -> history.isResurrected(tombstone, state))) {
                        resurrected.set(index);
                    }
                    history.seen = state;
                }
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a restart creates a new Agent
    private History history(int index, Agent agent) {
        History history = histories[index];
        if (history == null || history.agent != agent) {
            history = new History(agent);
            histories[index] = history;
        }
        return history;
    }

    Symptom symptom() {
        return Symptom.of("agents at which a collected key has reappeared", resurrected::stream);
    }
}

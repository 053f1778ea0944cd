package io.murmur.sim.check;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.List;

/** Compares what agents store with their limits. */
public final class Room {
    private Room() {}

    /** Returns whether an agent's entries take 7/8 of its capacity. */
    public static boolean isShort(Agent agent) {
        return agent.capacity().fill(agent.state().size(), agent.state().bytes()) >= 7 / 8.0;
    }

    /** Returns the newest entries of all these agents. */
    public static State union(List<Agent> agents) {
        return agents.stream().map(Agent::state).distinct().reduce(State.of(List.of()), State::join);
    }

    /** Returns whether a state's values leave a sixteenth of some limits free, and room for two small entries. */
    public static boolean holdsValues(Limits limits, State state) {
        long bytes = 256;
        for (Entry entry : state.trie()) {
            bytes += entry.isTombstone() ? 0 : entry.accountedLength();
        }
        return limits.fill(state.size() - state.tombstones() + 2, bytes) <= 15 / 16.0;
    }
}

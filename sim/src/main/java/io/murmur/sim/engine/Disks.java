package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The disks of the agents that are full. An agent that starts again finds what it held when its disk became full. Until
 * there is room again it cannot keep a vote. Disks change only between two intervals.
 */
final class Disks {
    private final Map<Integer, Saved> full = new HashMap<>();
    /** What agents find that ended while their disks were full, although there is room again. */
    private final Map<Integer, Saved> left = new HashMap<>();

    /**
     * What is on a full disk.
     *
     * @param elections of the agent's groups, empty in a flat swarm
     * @param group that the agent is a member of, or 0
     */
    record Saved(State state, long incarnation, long lastVersion, Map<Long, HardState> elections, long group) {
        /** Returns what an agent's host keeps of it if its disk works. */
        static Saved of(Agent agent) {
            Hierarchy hierarchy = agent.extension() instanceof Hierarchy tree ? tree : null;
            return new Saved(
                    agent.state(),
                    Objects.requireNonNull(agent.roster().find(agent.id())).incarnation(),
                    agent.lastVersion(),
                    hierarchy == null ? Map.of() : hierarchy.kept(),
                    hierarchy == null ? 0 : hierarchy.keptGroup());
        }
    }

    /** What is on the full disks, and what agents find that ended while theirs were full. */
    record Content(Map<Integer, Saved> full, Map<Integer, Saved> left) {}

    Content content() {
        return new Content(full, left);
    }

    void take(Content content) {
        full.putAll(content.full);
        left.putAll(content.left);
    }

    /** Fills the disk of an agent, unless it is full already. */
    void fill(int index, Agent agent) {
        full.putIfAbsent(index, Saved.of(agent));
    }

    /**
     * Makes room on a disk. An agent that runs saves everything at once.
     *
     * @param running whether it does
     */
    void free(int index, boolean running) {
        Saved old = full.remove(index);
        if (old != null && !running) {
            left.put(index, old);
        }
    }

    /** Returns what an agent that ended finds on its disk when it starts again. */
    Saved saved(int index, Agent last) {
        Saved old = full.containsKey(index) ? full.get(index) : left.remove(index);
        return old == null ? Saved.of(last) : old;
    }

    /**
     * Returns a store that keeps nothing new while the disk of the agent at work is full.
     *
     * @param shard knows which agent that is
     */
    ElectionStore over(ElectionStore store, Shard shard) {
        return new ElectionStore() {
            @Override
            public HardState kept(long of, Configuration founding) {
                return store.kept(of, founding);
            }

            @Override
            public boolean keep(long of, long term, long vote) {
                return works() && store.keep(of, term, vote);
            }

            @Override
            public boolean keep(long of, Configuration configuration) {
                return works() && store.keep(of, configuration);
            }

            @Override
            public long group() {
                return store.group();
            }

            @Override
            public void group(long next) {
                if (works()) {
                    store.group(next);
                }
            }

            private boolean works() {
                return full.isEmpty() || !full.containsKey(shard.current());
            }
        };
    }
}

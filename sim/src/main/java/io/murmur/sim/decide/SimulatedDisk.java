package io.murmur.sim.decide;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.store.InMemoryElectionStore;
import java.util.Map;
import java.util.TreeMap;

/** The data directory of a simulated agent. Every write is immediately durable. */
final class SimulatedDisk implements RecordStore {
    private final Map<String, Bytes> decisions = new TreeMap<>();
    private InMemoryElectionStore elections = new InMemoryElectionStore();
    private State state;
    private long lastVersion = Version.NEVER;
    private long nextIncarnation;
    private long knownBlocks;

    SimulatedDisk(State state) {
        this.state = state;
    }

    /** Saves the agent's entries, last version and incarnation. */
    void save(Agent agent) {
        Member self = agent.roster().find(agent.id());
        state = agent.state();
        lastVersion = agent.lastVersion();
        nextIncarnation = self == null ? nextIncarnation : Member.following(self.incarnation());
    }

    SimulatedDisk copy() {
        SimulatedDisk copy = new SimulatedDisk(state);
        copy.decisions.putAll(decisions);
        copy.elections = elections.copy();
        copy.lastVersion = lastVersion;
        copy.nextIncarnation = nextIncarnation;
        copy.knownBlocks = knownBlocks;
        return copy;
    }

    /** Records for the checkers that the agent knows the block of a height. */
    void recordBlock(long height) {
        knownBlocks = Math.max(knownBlocks, height + 1);
    }

    long knownBlocks() {
        return knownBlocks;
    }

    ElectionStore elections() {
        return elections;
    }

    State state() {
        return state;
    }

    long lastVersion() {
        return lastVersion;
    }

    long nextIncarnation() {
        return nextIncarnation;
    }

    @Override
    public Map<String, Bytes> readAll() {
        return new TreeMap<>(decisions);
    }

    @Override
    public boolean persist(Map<String, Bytes> changes) {
        changes.forEach((name, bytes) -> {
            if (bytes.length() == 0) {
                decisions.remove(name);
            } else {
                decisions.put(name, bytes);
            }
        });
        return true;
    }
}

package io.murmur.sim.audit;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.sim.engine.Swarm;
import java.util.Objects;

/** Decides which large values an agent must store, from the scenario's limits alone. */
public final class LargeValues {
    private LargeValues() {}

    public static boolean isEager(Swarm swarm, Entry entry) {
        return entry.kind() == Kind.REFERENCE
                && entry.referenceBytes() <= swarm.plan().settings().gossip().contentBytesMax();
    }

    /** Returns whether an agent is lasting, and has room for a value besides those that are on their way to it. */
    static boolean isKeeper(Swarm swarm, int index, Entry entry) {
        return !swarm.isJob(index)
                && freeBytes(swarm, index) - entry.referenceBytes() >= swarm.storeBytesMax(index) / 2;
    }

    /** Returns the room in an agent's store. A value that none of its entries refers to takes none. */
    public static long freeBytes(Swarm swarm, int index) {
        long free = swarm.storeBytesMax(index);
        for (Entry entry : Objects.requireNonNull(swarm.agent(index)).state().trie()) {
            if (entry.kind() == Kind.REFERENCE && swarm.stores(index, entry.reference())) {
                free -= entry.referenceBytes();
            }
        }
        return free;
    }
}

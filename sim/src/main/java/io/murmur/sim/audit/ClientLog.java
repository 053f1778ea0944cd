package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.check.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the workload's clients were acknowledged. */
public final class ClientLog {
    private final List<Write> all = new ArrayList<>();
    private final Map<Hash, List<Write>> byKey = new HashMap<>();
    private @Nullable Violation refusal;

    /**
     * An acknowledged write or deletion.
     *
     * @param endMillis when its TTL ends by its writer's clock, or {@link Long#MAX_VALUE}
     */
    public record Write(Entry entry, int writer, Lifetime lifetime, long endMillis) {}

    public void acknowledged(Entry entry, int writer, Lifetime lifetime, long wallMillis) {
        Write write = new Write(
                entry, writer, lifetime, lifetime.millis() == 0 ? Long.MAX_VALUE : wallMillis + lifetime.millis());
        all.add(write);
        byKey.computeIfAbsent(entry.key(), _ -> new ArrayList<>()).add(write);
    }

    /** Records that an agent had no room for a deletion, which is right only if it has no such value. */
    public void refusedDeletion(Agent agent, Bytes key, int index, long round) {
        Entry held = agent.state().get(Scope.SWARM, key.toArray(), agent.hasher());
        if (refusal == null && held != null && !held.isTombstone()) {
            refusal = new Violation("deleting needs no room", round, "agent " + index + " refused to delete " + held);
        }
    }

    /** Returns all writes in the order of their acknowledgements. */
    public List<Write> all() {
        return all;
    }

    /** Returns the writes of one key in that order. */
    public List<Write> of(Hash key) {
        return byKey.getOrDefault(key, List.of());
    }

    List<Violation> violations() {
        return refusal == null ? List.of() : List.of(refusal);
    }
}

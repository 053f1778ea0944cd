package io.murmur.hierarchical.tree.bridge;

import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * The reserved names of markers. A marker is a swarm-scoped tombstone under its writer's owned key. Agents of every
 * release replicate it, hide it from readers and watches, and eventually collect it.
 */
public enum MarkerKey {
    /** The swarm has flat agents and a tree. */
    FLAT("flat"),
    /** No flat agent is left. */
    FLAT_END("flat-end");

    private final String text;

    MarkerKey(String name) {
        this.text = OwnedName.RESERVED + name;
    }

    /** Returns whether an entry is a marker with this name. */
    public boolean matches(Entry entry) {
        if (!entry.isTombstone()
                || entry.scope() != Scope.SWARM
                || entry.keyLength() != OwnedKey.PREFIX_BYTES + text.length()) {
            return false;
        }
        byte[] key = entry.keyBytes();
        return OwnedKey.isOwned(key) && text.equals(new String(OwnedKey.name(key), StandardCharsets.US_ASCII));
    }

    /** Queues the write of this agent's marker. */
    public void write(AgentContext local) {
        OwnedName name =
                OwnedName.of(List.of(PublicKeyContent.writer(local)), text.getBytes(StandardCharsets.US_ASCII));
        local.write(Bytes.of(name.key()), null);
    }

    /** Visits the entries of an agent's initial state that may be markers. */
    public static void restore(AgentContext local, Consumer<Entry> action) {
        if (local.state().tombstones() > 0) {
            local.state().forEach(Scope.SWARM, action);
        }
    }
}

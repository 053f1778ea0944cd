package io.murmur.sidecar.ledger;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.node.View;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Finds the entries that agents gossip about the ledger. Each has one writer, and a name that no application can write. */
public final class LedgerGossip implements Observer {
    private static final String PREFIX = OwnedName.RESERVED + "ledger/";
    static final String CARD = PREFIX + "card";

    /** Followed by the number of a shard. */
    static final String ROOT = PREFIX + "root/";

    /** The root of an agent's last proof, if no leader had told that one. */
    static final String PROVED = ROOT + "proved";

    /** The places of the entries in the state. The entries themselves are read from the agent's view. */
    private final Map<Hash, Sighted> places = new ConcurrentHashMap<>();

    private record Sighted(String name, long nanos) {}

    private LedgerGossip() {}

    /** Adds one to the observers of an agent that has not started yet. */
    public static LedgerGossip among(List<Observer> observers) {
        LedgerGossip gossip = new LedgerGossip();
        observers.add(gossip);
        return gossip;
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> learn(written.entry());
            case Event.EntryApplied applied -> learn(applied.entry());
            default -> {}
        }
    }

    void learn(Entry entry) {
        String name = entry.scope() == Scope.SWARM ? name(entry.keyBytes()) : "";
        if (name.startsWith(PREFIX)) {
            places.put(Scope.SWARM.place(entry.keyBytes(), new Hasher()), new Sighted(name, System.nanoTime()));
        }
    }

    /** Returns the name in a key that one agent writes by itself. Empty for any other key. */
    static String name(byte[] key) {
        OwnedName owned = OwnedName.read(key);
        return owned != null && owned.isReserved() && owned.writers().size() == 1
                ? new String(owned.name(), StandardCharsets.UTF_8)
                : "";
    }

    /** Returns the entries whose names have a prefix, with those that have ended and are not deleted yet. */
    List<Entry> entries(View view, String prefix) {
        List<Entry> found = new ArrayList<>();
        places.forEach((place, sighted) -> {
            Entry entry = sighted.name.startsWith(prefix) ? view.state().get(place) : null;
            if (entry != null && entry.kind() == Kind.INLINE) {
                found.add(entry);
            }
        });
        return found;
    }

    /** Forgets places without an entry. New places are spared, because an event comes before the view that shows it. */
    void sweep(View view) {
        long old = System.nanoTime() - TimeUnit.MINUTES.toNanos(10);
        places.entrySet()
                .removeIf(place ->
                        place.getValue().nanos - old < 0 && view.state().get(place.getKey()) == null);
    }

    /**
     * Writes an entry that ends with this agent.
     *
     * @param ttl how long it stays in a tree, where only an agent's own group sees its death
     */
    static CompletableFuture<Outcome> write(Node node, String name, Bytes value, Duration ttl) {
        byte[] key = OwnedName.of(List.of(node.writer()), name.getBytes(StandardCharsets.UTF_8))
                .key();
        Lifetime lifetime = node.config().hierarchical() ? new Lifetime(ttl.toMillis(), false) : new Lifetime(0, true);
        return node.write(
                new EntryDraft(Bytes.of(key), new EntryDraft.Value(value), Scope.SWARM, lifetime),
                Condition.NONE,
                Creation.UNTRACED);
    }
}

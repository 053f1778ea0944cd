package io.murmur.sidecar.store;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Long values by their hashes: those that this agent's application wrote, and those that were fetched from other agents. Their
 * size is limited. A sweep removes the ones that no entry refers to. For any thread.
 */
public final class ContentStore {
    private final long bytesMax;
    private final Map<Hash, Bytes> held = new HashMap<>();

    /** Counts for each value the callers that need it although no entry may refer to it yet. */
    private final Map<Hash, Integer> claims = new HashMap<>();

    /** The values that the current sweep may remove. A value that was stored or claimed since it began is not among them. */
    private Set<Hash> old = new HashSet<>();

    private long bytes;

    private final Object sweeping = new Object();
    private final AtomicLong sweeps = new AtomicLong();

    /**
     * Begins empty.
     *
     * @param bytesMax the most bytes of all values together
     */
    ContentStore(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public synchronized @Nullable Bytes get(Hash content) {
        return held.get(content);
    }

    /** Stores a value. Returns false if there is no room. */
    public synchronized boolean keep(Hash content, Bytes value) {
        old.remove(content);
        if (!held.containsKey(content) && !hasRoom(value.length())) {
            return false;
        }
        restore(content, value);
        return true;
    }

    public synchronized boolean hasRoom(long length) {
        return bytes + length <= bytesMax;
    }

    /** Stores a value from the agent's earlier run, even if there is no room for it now. */
    synchronized void restore(Hash content, Bytes value) {
        bytes += held.put(content, value) == null ? value.length() : 0;
    }

    /**
     * Protects a value from sweeps until it is released as often as claimed. A caller claims a value before it writes the
     * entry, or while it reads the value.
     */
    public synchronized void claim(Hash content) {
        old.remove(content);
        claims.merge(content, 1, Integer::sum);
    }

    public synchronized void release(Hash content) {
        claims.computeIfPresent(content, (claimed, times) -> times == 1 ? null : times - 1);
    }

    /** Returns the hashes of all values. */
    synchronized Set<Hash> hashes() {
        return new HashSet<>(held.keySet());
    }

    /**
     * Removes the values that no caller claims and no entry refers to. Callers that wait for the same sweep share it.
     *
     * @param now returns the states that the agent holds
     */
    public void sweep(Supplier<List<State>> now) {
        long asked = sweeps.get();
        synchronized (sweeping) {
            if (sweeps.get() > asked) {
                return; // another sweep has begun since this one was asked for
            }
            sweeps.incrementAndGet();
            Set<Hash> unused = begin();
            for (State state : now.get()) {
                state.trie().forEach(entry -> {
                    if (entry.kind() == Kind.REFERENCE) {
                        unused.remove(entry.reference());
                    }
                });
            }
            drop(unused);
        }
    }

    /**
     * Notes the values that are there before the agent's entries are read. A value that comes later belongs to an entry that
     * comes later.
     */
    private synchronized Set<Hash> begin() {
        old = hashes();
        old.removeAll(claims.keySet());
        return new HashSet<>(old);
    }

    private synchronized void drop(Set<Hash> unused) {
        old.retainAll(unused);
        for (Hash content : old) {
            Bytes value = held.remove(content);
            bytes -= value == null ? 0 : value.length();
        }
        old.clear();
    }
}

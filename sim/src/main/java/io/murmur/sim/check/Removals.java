package io.murmur.sim.check;

import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Records why agents may have removed values since the last check. States alone do not show that. */
public final class Removals {
    /** The number of a confirmation whose writes another check follows. */
    public static final long UNAUDITED = Long.MAX_VALUE;

    // guarded by this
    private final Map<Integer, List<Entry>> tombstones = new HashMap<>();
    private final Map<Integer, List<Entry>> saved = new HashMap<>();

    private final BitSet droppedFacts = new BitSet();
    private final Map<Integer, List<Entry>> atRisk = new HashMap<>();
    private final List<Long> confirmed = new ArrayList<>();
    private final BitSet additions = new BitSet();

    /** The values that clients wrote with a lifetime, by key. */
    private final Map<Hash, List<Expiring>> expiring = new HashMap<>();

    private record Expiring(Entry entry, long fromMillis) {}

    public synchronized void expiresFrom(Entry entry, long millis) {
        expiring.computeIfAbsent(entry.key(), _ -> new ArrayList<>()).add(new Expiring(entry, millis));
    }

    /** A later value that has expired can replace an entry, and be removed in the same round. */
    synchronized boolean mayHaveExpired(Entry entry, long nowMillis) {
        return expiring.getOrDefault(entry.key(), List.of()).stream()
                .anyMatch(each -> each.fromMillis <= nowMillis && !entry.supersedes(each.entry));
    }

    /** Handles an agent's event, on any thread. */
    public void observe(int agent, Event event) {
        if (event instanceof Event.EntryApplied applied && applied.entry().isTombstone()) {
            add(tombstones, agent, List.of(applied.entry()));
        } else if (event instanceof Event.EntryWritten written
                && written.entry().isTombstone()) {
            add(tombstones, agent, List.of(written.entry()));
        } else if (event instanceof CollectionEvent.Reconciled reconciled) {
            add(saved, agent, reconciled.discarded());
        } else if (event instanceof HandedOver report) {
            report(agent, report);
        } else if (event instanceof Confirmed result && result.copies() > 0) {
            confirm(result.number());
        } else if (event instanceof FactEvent.Dropped) {
            dropFacts(agent);
        }
    }

    private synchronized void dropFacts(int agent) {
        droppedFacts.set(agent);
    }

    synchronized boolean hasDroppedFacts(int agent) {
        return droppedFacts.get(agent);
    }

    private synchronized void confirm(long write) {
        if (write < 0) {
            additions.set((int) ~write);
        } else if (write != UNAUDITED) {
            confirmed.add(write);
        }
    }

    /** Returns whether a job has called its addition saved. Its number is the complement of the job's index. */
    public synchronized boolean hasConfirmedAddition(int job) {
        return additions.get(job);
    }

    /** Returns the numbers of the writes that agents have called saved. */
    public synchronized List<Long> confirmed() {
        return confirmed.stream().sorted().toList();
    }

    private synchronized void report(int agent, HandedOver report) {
        atRisk.put(agent, report.atRisk());
    }

    private synchronized void add(Map<Integer, List<Entry>> to, int agent, List<Entry> entries) {
        to.computeIfAbsent(agent, _ -> new ArrayList<>()).addAll(entries);
    }

    /** Returns the values that a stale agent has passed to its host. */
    public synchronized List<Entry> saved(int agent) {
        return saved.getOrDefault(agent, List.of());
    }

    /** Returns the entries that an agent has reported at risk, and forgets them. It may stop some rounds later. */
    public synchronized List<Entry> takeAtRisk(int agent) {
        return Objects.requireNonNullElse(atRisk.remove(agent), List.of());
    }

    /** Returns the tombstones that an agent has applied. It may have collected them at once. */
    synchronized List<Entry> tombstones(int agent) {
        return tombstones.getOrDefault(agent, List.of());
    }

    public synchronized void clear() {
        tombstones.clear();
        saved.clear();
        droppedFacts.clear();
        confirmed.clear();
    }
}

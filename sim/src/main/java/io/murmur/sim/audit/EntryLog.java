package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.audit.ClientLog.Write;
import io.murmur.sim.check.Removals;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the copies of every entry of scope swarm that any agent may write, by comparing states after each round.
 * Of the workload's keys it follows only what clients wrote, so the tombstone of an expiry explains no loss.
 */
final class EntryLog {
    private final Swarm swarm;
    private final ClientLog clients;
    private final boolean hasClockFault;
    private final List<Copies> all = new ArrayList<>();
    private final Map<Entry, Copies> entries = new HashMap<>();
    private final Map<Hash, List<Copies>> versions = new HashMap<>();
    private final Set<Entry> expiryRecords = new HashSet<>();
    private final Set<Entry> expiryTombstones = new HashSet<>();
    private final @Nullable State[] states;
    private final @Nullable State[] disks;
    private final int[] diskLosses;
    private final List<Copies> fresh = new ArrayList<>();
    private final List<Drop> drops = new ArrayList<>();
    private int acknowledged;

    /** An agent had an entry before the last round, and has it no more. */
    record Drop(Copies copies, int agent) {}

    EntryLog(Swarm swarm, ClientLog clients, boolean hasClockFault) {
        this.hasClockFault = hasClockFault;
        this.swarm = swarm;
        this.clients = clients;
        this.states = new State[swarm.capacity()];
        this.disks = new State[swarm.capacity()];
        this.diskLosses = new int[swarm.capacity()];
    }

    /** Records a round. */
    @SuppressWarnings("ReferenceEquality") // the same object has been compared already
    void update(Removals removals) {
        fresh.clear();
        drops.clear();
        all.forEach(copies -> copies.arrived.clear());
        while (acknowledged < clients.all().size()) {
            Write write = clients.all().get(acknowledged++);
            if (!write.entry().isOwned()) {
                Copies copies = add(write.entry(), write.writer(), write);
                copies.disks.set(write.writer());
                copies.reached.set(write.writer());
            }
        }
        for (int index = 0; index < states.length; index++) {
            noteDiskLoss(index);
            Agent agent = swarm.agent(index);
            if (agent != null && agent.state() != states[index]) {
                compare(index, agent.state());
            }
            compareDisk(index);
            for (Entry saved : removals.saved(index)) {
                Copies copies = entries.get(saved);
                if (copies != null) {
                    copies.savedBy.set(index);
                }
            }
        }
        drops.removeIf(drop -> drop.copies.holders.get(drop.agent));
    }

    private void noteDiskLoss(int index) {
        if (diskLosses[index] != swarm.diskLosses(index)) {
            diskLosses[index] = swarm.diskLosses(index);
            states[index] = null;
            for (Copies copies : all) {
                copies.holders.clear(index);
                copies.disks.clear(index);
                copies.replacedBy.clear(index);
            }
        }
    }

    private void compareDisk(int index) {
        State now = swarm.savedState(index);
        if (now != null) {
            State before = Objects.requireNonNullElseGet(disks[index], () -> State.empty(now.limits()));
            disks[index] = now;
            before.trie().forEachMissing(now.trie(), entry -> {
                Copies copies = entries.get(entry);
                if (copies != null) {
                    copies.synced.set(index);
                }
            });
        }
    }

    /** Returns whether one of some agents has ever saved an entry, or a later one for its key. */
    boolean wasSaved(Copies of, IntPredicate by) {
        return versions(of)
                .anyMatch(each ->
                        !of.entry.supersedes(each.entry) && each.synced.stream().anyMatch(by));
    }

    @Nullable
    Copies find(Entry entry) {
        return entries.get(entry);
    }

    private void compare(int index, State now) {
        State before = Objects.requireNonNullElseGet(states[index], () -> State.empty(now.limits()));
        states[index] = now;
        now.trie().forEachMissing(before.trie(), entry -> {
            Copies copies = entries.get(entry);
            if (copies != null) {
                Entry next = now.get(entry.key());
                copies.holders.clear(index);
                drops.add(new Drop(copies, index));
                if (next != null && next.supersedes(entry)) {
                    copies.replacedBy.set(index);
                }
            }
        });
        before.trie().forEachMissing(now.trie(), entry -> {
            if (entry.scope() == Scope.SWARM && ExpiryRecord.is(entry)) {
                expiryRecords.add(entry);
            } else if (entry.scope() == Scope.SWARM && !entry.isOwned()) {
                hold(index, entry);
            }
        });
    }

    private void hold(int index, Entry entry) {
        if (!entries.containsKey(entry) && !expiryTombstones.contains(entry)) {
            classify(entry);
        }
        Copies copies = entries.get(entry);
        if (copies != null) {
            copies.holders.set(index);
            copies.arrived.set(index, !copies.disks.get(index));
            copies.disks.set(index);
            copies.reached.set(index);
        }
    }

    /** Handles an entry that the workload did not write. Agents repeat their own values and deletions. */
    private void classify(Entry entry) {
        int author = IntStream.range(0, states.length)
                .filter(index -> swarm.population().id(index) == entry.owner())
                .findFirst()
                .orElse(-1);
        List<Write> own = clients.of(entry.key()).reversed().stream()
                .filter(write -> write.entry().owner() == entry.owner())
                .toList();
        Copies repeated = own.stream()
                .filter(write -> isSameValue(write.entry(), entry))
                .findFirst()
                .map(write -> entries.get(write.entry()))
                .orElse(null);
        if (repeated != null) {
            entries.put(entry, repeated);
        } else if (isExpiry(entry, author, own)) {
            expiryTombstones.add(entry);
        } else {
            add(entry, author, null);
        }
    }

    /** @param own what clients wrote to this key at its author, latest first */
    private boolean isExpiry(Entry entry, int author, List<Write> own) {
        if (!entry.isTombstone()
                || own.stream().noneMatch(write -> write.lifetime().expires())) {
            return false;
        }
        Agent agent = author < 0 ? null : swarm.agent(author);
        boolean repeatsDeletion = own.getFirst().entry().isTombstone()
                && own.stream().noneMatch(write -> write.entry().version() == entry.version())
                && agent != null
                && entry.equals(agent.state().get(entry.key()));
        return !repeatsDeletion;
    }

    static boolean isSameValue(Entry one, Entry other) {
        return !one.isTombstone() && one.hasSameContent(other);
    }

    private Copies add(Entry entry, int author, @Nullable Write write) {
        long aheadMillis = Version.millis(entry.version()) - swarm.trueMillis();
        boolean skewed = hasClockFault
                && Math.abs(aheadMillis) > swarm.plan().settings().gossip().driftNanosMax() / 1_000_000;
        Copies copies = new Copies(entry, author, swarm.trueMillis(), write, skewed);
        List<Copies> others = versions.computeIfAbsent(entry.key(), _ -> new ArrayList<>());
        for (Copies other : others) {
            copies.meet(other);
            other.meet(copies);
        }
        others.add(copies);
        entries.put(entry, copies);
        all.add(copies);
        fresh.add(copies);
        return copies;
    }

    Collection<Copies> all() {
        return all;
    }

    /** Returns the entries that are new in the last round. */
    List<Copies> fresh() {
        return fresh;
    }

    List<Drop> drops() {
        return drops;
    }

    /** Returns all entries with the same key, including this one. */
    Stream<Copies> versions(Copies of) {
        return versions.getOrDefault(of.entry.key(), List.of()).stream();
    }

    /** Returns whether a TTL has run out. That of a program's value is known only from its record. */
    boolean hasExpired(Copies value) {
        return value.write != null
                ? value.write.endMillis() <= swarm.trueMillis()
                : expiryRecords.stream().anyMatch(each -> ExpiryRecord.ends(each, value.entry, swarm.trueMillis()));
    }
}

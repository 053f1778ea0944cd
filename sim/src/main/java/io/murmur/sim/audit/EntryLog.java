package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.check.Removals;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the copies of every entry of scope swarm that any agent may write, by comparing states after each round. */
final class EntryLog {
    private final Swarm swarm;
    private final Map<Entry, Copies> entries = new LinkedHashMap<>();
    private final Map<Hash, List<Copies>> versions = new HashMap<>();
    private final Set<Entry> expiryRecords = new HashSet<>();
    private final @Nullable State[] states;
    private final int[] diskLosses;

    EntryLog(Swarm swarm) {
        this.swarm = swarm;
        this.states = new State[swarm.capacity()];
        this.diskLosses = new int[swarm.capacity()];
    }

    /** Records a round, and returns the entries that are new. */
    @SuppressWarnings("ReferenceEquality") // the same object has been compared already
    List<Copies> update(Removals removals) {
        List<Copies> fresh = new ArrayList<>();
        all().forEach(copies -> copies.arrived.clear());
        for (int index = 0; index < states.length; index++) {
            if (diskLosses[index] != swarm.diskLosses(index)) {
                diskLosses[index] = swarm.diskLosses(index);
                states[index] = null;
                for (Copies copies : all()) {
                    copies.holders.clear(index);
                    copies.disks.clear(index);
                    copies.replacedBy.clear(index);
                }
            }
            Agent agent = swarm.agent(index);
            if (agent != null && agent.state() != states[index]) {
                compare(index, agent.state(), fresh);
            }
            for (Entry saved : removals.saved(index)) {
                Copies copies = entries.get(saved);
                if (copies != null) {
                    copies.savedBy.set(index);
                }
            }
        }
        return fresh;
    }

    private void compare(int index, State now, List<Copies> fresh) {
        State before = Objects.requireNonNullElseGet(states[index], () -> State.empty(now.limits()));
        states[index] = now;
        now.trie().forEachMissing(before.trie(), entry -> {
            Copies copies = entries.get(entry);
            if (copies != null) {
                Entry next = now.get(entry.key());
                copies.holders.clear(index);
                if (next != null && next.supersedes(entry)) {
                    copies.replacedBy.set(index);
                }
            }
        });
        before.trie().forEachMissing(now.trie(), entry -> {
            if (entry.scope() == Scope.SWARM && ExpiryRecord.is(entry)) {
                expiryRecords.add(entry);
            } else if (entry.scope() == Scope.SWARM && !entry.isOwned()) {
                Copies copies = entries.computeIfAbsent(entry, _ -> add(entry, fresh));
                copies.holders.set(index);
                copies.arrived.set(index, !copies.disks.get(index));
                copies.disks.set(index);
                copies.reached.set(index);
            }
        });
    }

    private Copies add(Entry entry, List<Copies> fresh) {
        int author = IntStream.range(0, states.length)
                .filter(index -> swarm.population().id(index) == entry.owner())
                .findFirst()
                .orElse(-1);
        long aheadNanos = Version.millis(entry.version()) * 1_000_000 - swarm.nowNanos();
        Copies copies = new Copies(
                entry,
                author,
                swarm.hasTimestamps()
                        && Math.abs(aheadNanos)
                                > swarm.plan().settings().gossip().driftNanosMax());
        List<Copies> others = versions.computeIfAbsent(entry.key(), _ -> new ArrayList<>());
        for (Copies other : others) {
            copies.meet(other);
            other.meet(copies);
        }
        others.add(copies);
        fresh.add(copies);
        return copies;
    }

    Collection<Copies> all() {
        return entries.values();
    }

    /** Returns all entries with the same key, including this one. */
    Stream<Copies> versions(Copies of) {
        return versions.getOrDefault(of.entry.key(), List.of()).stream();
    }

    boolean hasExpired(Entry entry) {
        return expiryRecords.stream().anyMatch(each -> ExpiryRecord.ends(each, entry, swarm.nowNanos() / 1_000_000));
    }
}

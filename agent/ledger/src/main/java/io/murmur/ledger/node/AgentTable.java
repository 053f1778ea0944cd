package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The member records of all agents, as last read from the swarm. */
final class AgentTable {

    /** A member record, and when its agent last became alive or dead. */
    record Seen(MemberRecord member, Bytes encoded, boolean alive, long sinceNanos) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - sinceNanos);
        }
    }

    private static final long REPEAT_NANOS = 1_000_000_000;
    private static final int FORGOTTEN_MAX = 1024;

    private final LedgerSwarm swarm;
    private final Duration retention;

    /**
     * The last addresses of agents whose records are gone, by id. Raft may still reach a member that gossip has lost.
     */
    private final SequencedMap<String, LedgerPeer> forgotten = new LinkedHashMap<>();

    private volatile Map<String, Seen> byName = Map.of();
    private volatile long changedNanos = System.nanoTime();
    private Bytes announced = Bytes.NONE;
    private long announcedNanos;

    /** Creates a table. An agent that disappears from the swarm is retained as dead for {@code retention}. */
    AgentTable(LedgerSwarm swarm, Duration retention) {
        this.swarm = swarm;
        this.retention = retention;
    }

    /** Reads the swarm's records, and publishes this agent's if it is missing or stale. Called by one thread. */
    void refresh(MemberRecord own) {
        long now = System.nanoTime();
        Map<String, Seen> next = new TreeMap<>();
        for (LedgerSwarm.Announced agent : swarm.agents()) {
            read(agent, now).ifPresent(seen -> next.merge(agent.name(), seen, (one, other) -> one.alive ? one : other));
        }
        Bytes encoded = Bytes.of(MemberRecord.FORMAT.encode(own));
        Seen shown = next.put(own.peer().name(), new Seen(own, encoded, true, now));
        boolean missing = shown == null || !shown.encoded.equals(encoded);
        if (!encoded.equals(announced) || (missing && now - announcedNanos > REPEAT_NANOS)) {
            announced = encoded;
            announcedNanos = now;
            swarm.announce(encoded);
        }
        byName.forEach((name, old) -> {
            if (old.alive || old.age().compareTo(retention) < 0) {
                next.putIfAbsent(name, new Seen(old.member, old.encoded, false, old.alive ? now : old.sinceNanos));
            } else if (!next.containsKey(name)) {
                rememberAddress(old.member.peer());
            }
        });
        if (!byName.keySet().containsAll(next.keySet())) {
            changedNanos = now;
        }
        byName = next;
    }

    private Optional<Seen> read(LedgerSwarm.Announced agent, long now) {
        Seen old = byName.get(agent.name());
        try {
            MemberRecord card = old != null && old.encoded.equals(agent.card())
                    ? old.member
                    : MemberRecord.FORMAT.decode(agent.card().toArray());
            long since = old != null && old.alive == agent.alive() ? old.sinceNanos : now;
            return Optional.of(new Seen(card, agent.card(), agent.alive(), since))
                    .filter(_ -> card.peer().name().equals(agent.name()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private synchronized void rememberAddress(LedgerPeer peer) {
        forgotten.putLast(peer.id(), peer);
        if (forgotten.size() > FORGOTTEN_MAX) {
            forgotten.pollFirstEntry();
        }
    }

    /** Returns a member with its latest advertised address, or unchanged if none is known. */
    LedgerPeer locate(LedgerPeer peer) {
        Seen seen = byName.get(peer.name());
        if (seen != null && seen.member.peer().equals(peer)) {
            return seen.member.peer();
        }
        synchronized (this) {
            return forgotten.getOrDefault(peer.id(), peer);
        }
    }

    Optional<Seen> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    Collection<Seen> all() {
        return byName.values();
    }

    Stream<MemberRecord> alive() {
        return all().stream().filter(Seen::alive).map(Seen::member);
    }

    /** Returns the agents that advertise a replica of a shard. Includes dead ones, because gossip may be wrong. */
    List<LedgerPeer> holders(String ledger, int shard) {
        return all().stream()
                .map(Seen::member)
                .filter(card -> card.ledger().equals(ledger) && card.shards().contains(shard))
                .map(MemberRecord::peer)
                .toList();
    }

    /** Returns the time since a new agent last appeared. */
    Duration sinceLastJoin() {
        return Duration.ofNanos(System.nanoTime() - changedNanos);
    }
}

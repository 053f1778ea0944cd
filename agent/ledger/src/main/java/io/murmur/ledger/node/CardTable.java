package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.placement.AgentCard;
import io.murmur.ledger.placement.LedgerPeer;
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

/** The cards of all agents, as the swarm last showed them. */
final class CardTable {

    /** A card, and since when its agent has been alive or dead. */
    record Seen(AgentCard card, Bytes encoded, boolean alive, long sinceNanos) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - sinceNanos);
        }
    }

    private static final long REPEAT_NANOS = 1_000_000_000;
    private static final int FORGOTTEN_MAX = 1024;

    private final LedgerSwarm swarm;
    private final Duration memory;

    /** The last addresses of agents whose cards are gone, by id. Raft may still reach a member that gossip has lost. */
    private final SequencedMap<String, LedgerPeer> forgotten = new LinkedHashMap<>();

    private volatile Map<String, Seen> byName = Map.of();
    private volatile long changedNanos = System.nanoTime();
    private Bytes announced = Bytes.NONE;
    private long announcedNanos;

    /** Makes a table in which an agent that the swarm has forgotten counts as dead for the time {@code memory}. */
    CardTable(LedgerSwarm swarm, Duration memory) {
        this.swarm = swarm;
        this.memory = memory;
    }

    /** Reads the swarm's cards, and announces this agent's if the swarm lacks it. One thread calls it. */
    void refresh(AgentCard own) {
        long now = System.nanoTime();
        Map<String, Seen> next = new TreeMap<>();
        for (LedgerSwarm.Announced agent : swarm.agents()) {
            read(agent, now).ifPresent(seen -> next.merge(agent.name(), seen, (one, other) -> one.alive ? one : other));
        }
        Bytes encoded = Bytes.of(AgentCard.FORMAT.encode(own));
        Seen shown = next.put(own.peer().name(), new Seen(own, encoded, true, now));
        boolean missing = shown == null || !shown.encoded.equals(encoded);
        if (!encoded.equals(announced) || (missing && now - announcedNanos > REPEAT_NANOS)) {
            announced = encoded;
            announcedNanos = now;
            swarm.announce(encoded);
        }
        byName.forEach((name, old) -> {
            if (old.alive || old.age().compareTo(memory) < 0) {
                next.putIfAbsent(name, new Seen(old.card, old.encoded, false, old.alive ? now : old.sinceNanos));
            } else if (!next.containsKey(name)) {
                rememberAddress(old.card.peer());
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
            AgentCard card = old != null && old.encoded.equals(agent.card())
                    ? old.card
                    : AgentCard.FORMAT.decode(agent.card().toArray());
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

    /** Returns a member with the address on its latest card, or unchanged if this agent has seen none. */
    LedgerPeer locate(LedgerPeer peer) {
        Seen seen = byName.get(peer.name());
        if (seen != null && seen.card.peer().equals(peer)) {
            return seen.card.peer();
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

    Stream<AgentCard> alive() {
        return all().stream().filter(Seen::alive).map(Seen::card);
    }

    /** Returns the agents that say they hold a shard. The dead are among them, because the swarm may be wrong. */
    List<LedgerPeer> holders(String ledger, int shard) {
        return all().stream()
                .map(Seen::card)
                .filter(card -> card.ledger().equals(ledger) && card.shards().contains(shard))
                .map(AgentCard::peer)
                .toList();
    }

    /** Returns for how long no new agent has appeared. */
    Duration calm() {
        return Duration.ofNanos(System.nanoTime() - changedNanos);
    }
}

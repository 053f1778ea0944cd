package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.placement.LedgerPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks every replica to erase the values that have been deleted, and collects their confirmations. */
public final class LedgerErasure {
    /** An agent that does not respond is given up after this time, which allows for a new connection. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    /**
     * What one replica did.
     *
     * @param agent empty if no agent is known to have the shard
     * @param obstacle why it has not confirmed; empty if it has
     */
    public record Outcome(int shard, String agent, String obstacle) {}

    private final AdminLinks links;
    private final long endNanos;

    LedgerErasure(AdminLinks links, Duration wait) {
        this.links = links;
        this.endNanos = System.nanoTime() + wait.toNanos();
    }

    List<Outcome> run() {
        return links.eachShard(this::eraseShard).stream().flatMap(List::stream).toList();
    }

    /** Former members that still have a replica count too, if they run. */
    private List<Outcome> eraseShard(int shard) {
        Map<String, LedgerPeer> replicas = new TreeMap<>();
        links.agents().holders(shard).forEach(peer -> replicas.put(peer.id(), peer));
        try {
            AdminReply.Described described = links.describe(shard);
            replicas.values().retainAll(links.agents().alive());
            described.members().forEach(peer -> replicas.putIfAbsent(peer.id(), peer));
            AdminRequest request = new AdminRequest.Erase(described.commitIndex());
            return AdminLinks.each(
                    replicas.values(), peer -> new Outcome(shard, peer.name(), obstacle(peer, shard, request)));
        } catch (LedgerException e) {
            Stream<String> names = replicas.isEmpty()
                    ? Stream.of("")
                    : replicas.values().stream().map(LedgerPeer::name);
            return names.map(name -> new Outcome(shard, name, e.getMessage())).toList();
        }
    }

    private String obstacle(LedgerPeer peer, int shard, AdminRequest request) {
        for (long heardNanos = System.nanoTime(); ; AdminLinks.pause()) {
            String obstacle = "it " + AdminLinks.OLD_OR_DOWN;
            switch (links.agents().ask(peer, shard, request)) {
                case PeerReply.Admin(AdminReply.Confirmed _) -> {
                    return "";
                }
                case PeerReply.Admin(AdminReply.Pending(String why)) -> {
                    obstacle = "it is still erasing: " + why;
                    heardNanos = System.nanoTime();
                }
                case PeerReply.Rejected rejected -> obstacle = rejected.message();
                default -> {}
            }
            long now = System.nanoTime();
            if (now - endNanos > 0 || now - heardNanos > SILENCE_NANOS) {
                return obstacle;
            }
        }
    }
}

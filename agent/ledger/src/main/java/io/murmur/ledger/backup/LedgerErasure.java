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

/** Requests that every replica erase deleted values, and collects the confirmations. */
public final class LedgerErasure {
    /** The timeout for an unresponsive agent. It allows for opening a new connection. */
    private static final long RESPONSE_TIMEOUT_NANOS = 5_000_000_000L;

    /**
     * The outcome at one replica.
     *
     * @param agent empty if no agent is known to have the shard
     * @param obstacle why the replica has not confirmed; empty if it has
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

    /** Includes live former members that still have a replica. */
    private List<Outcome> eraseShard(int shard) {
        Map<String, LedgerPeer> replicas = new TreeMap<>();
        links.agents().holders(shard).forEach(peer -> replicas.put(peer.id(), peer));
        try {
            AdminReply.Described described = links.describe(shard);
            replicas.values().retainAll(links.agents().alive());
            described.members().forEach(peer -> replicas.putIfAbsent(peer.id(), peer));
            AdminRequest request = new AdminRequest.Erase(described.commitIndex());
            return AdminLinks.inParallel(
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
            String obstacle = "it " + AdminLinks.SILENT;
            switch (links.agents().call(peer, shard, request)) {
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
            if (now - endNanos > 0 || now - heardNanos > RESPONSE_TIMEOUT_NANOS) {
                return obstacle;
            }
        }
    }
}

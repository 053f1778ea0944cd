package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.request.ShardRoutes;
import io.murmur.ledger.state.CommandBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Routes a request to the last known leader. After a failure, it tries a random member. */
final class LeaderFinder implements ShardRoutes {
    private final NodeContext node;
    private final Charter charter;
    private final List<ReplicaSlot> slots;
    private final Function<PeerRequest, CompletableFuture<PeerReply>> local;
    private final Map<Integer, LedgerPeer> leaders = new ConcurrentHashMap<>();

    LeaderFinder(
            NodeContext node,
            Charter charter,
            List<ReplicaSlot> slots,
            Function<PeerRequest, CompletableFuture<PeerReply>> local) {
        this.node = node;
        this.charter = charter;
        this.slots = slots;
        this.local = local;
    }

    @Override
    public CompletableFuture<PeerReply> send(int shard, PeerRequest.Body body, Duration timeout) {
        LedgerPeer peer = slots.get(shard).leading().isPresent()
                ? node.self()
                : leader(shard).orElseGet(() -> guess(shard));
        PeerRequest request = new PeerRequest(peer.id(), charter.ledger(), shard, body);
        CompletableFuture<PeerReply> sent = peer.equals(node.self())
                ? local.apply(request).orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                : node.links().send(node.agents().locate(peer).address(), request, witness(shard, peer, body), timeout);
        return sent.whenComplete((reply, failure) -> {
            if (failure != null || reply instanceof PeerReply.Declined) {
                leaders.remove(shard, peer);
            } else {
                leaders.put(shard, reply instanceof PeerReply.Elsewhere(LedgerPeer leader) ? leader : peer);
            }
        });
    }

    /** Reads the term for each attempt, since it must be from after the reads were requested. */
    private Optional<Witness> witness(int shard, LedgerPeer leader, PeerRequest.Body body) {
        return body instanceof PeerRequest.Submit(CommandBatch batch)
                        && !batch.needsEntry()
                        && ShardInspector.reply(node, slots.get(shard))
                                instanceof PeerReply.Inspected(ReplicaReport report)
                        && report.leader().equals(leader.id())
                ? Optional.of(new Witness(node.self().id(), report.term()))
                : Optional.empty();
    }

    Optional<LedgerPeer> leader(int shard) {
        return Optional.ofNullable(leaders.get(shard));
    }

    private LedgerPeer guess(int shard) {
        List<LedgerPeer> known = new ArrayList<>(node.agents().holders(charter.ledger(), shard));
        slots.get(shard)
                .replica()
                .ifPresent(replica -> known.addAll(replica.group().members()));
        if (known.isEmpty()) {
            known.addAll(charter.members().get(shard));
        }
        return known.get(ThreadLocalRandom.current().nextInt(known.size()));
    }

    @Override
    public void requireMachine(String name) {
        for (AgentTable.Seen seen : node.agents().all()) {
            if (seen.alive() && !seen.member().machines().contains(name)) {
                throw new LedgerException(
                        LedgerException.Reason.INVALID, seen.member().peer().name() + " has no state machine " + name);
            }
        }
    }
}

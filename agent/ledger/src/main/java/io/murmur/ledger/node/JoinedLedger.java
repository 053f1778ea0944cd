package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.request.LockWaiters;
import io.murmur.ledger.request.ShardLanes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The components that an agent runs once it has joined a ledger. */
final class JoinedLedger {
    private final NodeContext node;
    private final RaftHost host;
    private final Charter charter;
    private final List<ReplicaSlot> slots;
    private final List<ShardInspector> inspectors;
    private final LeaderFinder finder;
    private final ShardLanes lanes;
    private final AdminService adminService;

    JoinedLedger(NodeContext node, RaftHost host, Charter charter, PeerRequestHandler handler) {
        this.node = node;
        this.host = host;
        this.charter = charter;
        slots = IntStream.range(0, charter.shards())
                .mapToObj(shard -> new ReplicaSlot(node, host, charter, shard))
                .toList();
        inspectors = slots.stream()
                .map(slot -> new ShardInspector(node, charter, slot))
                .toList();
        finder = new LeaderFinder(node, charter, slots, handler::handle);
        lanes = new ShardLanes(charter, finder, node.electionTimeouts(2));
        adminService = new AdminService(node, charter, slots, handler, lanes, finder);
    }

    void start(PeriodicTasks tasks) {
        LedgerTrouble.Cause degraded = LedgerTrouble.Cause.DEGRADED;
        tasks.repeat("renewing waits for locks", -1, degraded, LockWaiters.RENEW_MILLIS, lanes.waiters()::renew);
        tasks.repeat("reconnecting", -1, degraded, 2000, this::keepConnected);
        tasks.repeat("comparing ledgers", -1, degraded, 1000, this::findOtherLedgers);
        tasks.repeat("checking the heap", -1, degraded, 1000, this::checkHeap);
        adminService.start(tasks);
        for (ReplicaSlot slot : slots) {
            ShardMaintenance maintenance = new ShardMaintenance(node, slot, lanes);
            tasks.repeat("running the replica", slot.shard(), LedgerTrouble.Cause.STORAGE, 250, slot::reconcile);
            tasks.repeat("taking a snapshot", slot.shard(), LedgerTrouble.Cause.STORAGE, 500, slot::compact);
            tasks.repeat(
                    "moving a replica", slot.shard(), degraded, 250, new ShardMover(node, charter, slot)::reconcile);
            tasks.repeat("expiring sessions and transactions", slot.shard(), degraded, 250, maintenance::tick);
            tasks.repeat("checking the members", slot.shard(), degraded, 1000, inspectors.get(slot.shard())::monitor);
            tasks.repeat("hashing", slot.shard(), degraded, 1000, maintenance::publishRoot);
        }
    }

    /**
     * Keeps Raft's connections to all peers open, so that an election needs no handshake. Reopens a connection that
     * fails both before and after its peer has responded on another one.
     */
    private void keepConnected() {
        Set<LedgerPeer> peers = new HashSet<>();
        slots.forEach(slot ->
                slot.replica().ifPresent(replica -> peers.addAll(replica.group().members())));
        peers.remove(node.self());
        try (ExecutorService executor = LedgerThreads.scope()) {
            peers.forEach(peer -> executor.execute(() -> {
                if (!host.probe(peer)
                        && node.call(peer, 0, new PeerRequest.ShowCharter()) instanceof PeerReply.Chartered
                        && !host.probe(peer)) {
                    host.reconnect(peer);
                }
            }));
        }
    }

    private void findOtherLedgers() {
        String others = node.agents()
                .alive()
                .filter(agent -> !agent.ledger().isEmpty() && !agent.ledger().equals(charter.ledger()))
                .map(agent -> agent.peer().name())
                .limit(5)
                .collect(Collectors.joining(", "));
        node.troubles()
                .set(
                        !others.isEmpty(),
                        -1,
                        LedgerTrouble.Cause.OTHER_LEDGER,
                        "the swarm has a second ledger, at " + others);
    }

    /** Replicas must accept the same writes regardless of heap size, so a small heap can only be reported. */
    private void checkHeap() {
        long needed = slots.stream()
                .flatMap(slot -> slot.replica().stream())
                .mapToLong(replica -> (long) (replica.sizes().heapBytes() * node.objectScale()))
                .sum();
        long heap = Runtime.getRuntime().maxMemory();
        node.troubles()
                .set(
                        needed > heap / 4 * 3,
                        -1,
                        LedgerTrouble.Cause.NEARLY_FULL,
                        "the replicas here may need " + (needed >> 20) + " MiB of a heap of " + (heap >> 20)
                                + " MiB: raise -Xmx");
    }

    LedgerAdmin admin() {
        return adminService.admin();
    }

    ShardLanes lanes() {
        return lanes;
    }

    List<ReplicaSlot> slots() {
        return slots;
    }

    LedgerStatus status() {
        List<LedgerStatus.OfShard> shards = slots.stream()
                .map(slot -> slot.replica().map(ShardReplica::status).orElseGet(() -> remoteStatus(slot.shard())))
                .toList();
        return new LedgerStatus(charter.ledger(), shards, node.troubles().all());
    }

    /** Returns the status after querying the replicas of all shards. */
    LedgerStatus inspect() {
        List<CompletableFuture<ShardInspector.Finding>> pending = inspectors.stream()
                .map(inspector -> CompletableFuture.supplyAsync(inspector::inspect, LedgerThreads.POOL))
                .toList();
        List<ShardInspector.Finding> findings =
                pending.stream().map(CompletableFuture::join).toList();
        List<LedgerTrouble> troubles = new ArrayList<>(node.troubles().allExcept(ShardInspector.SOURCE));
        List<LedgerStatus.OfShard> shards = new ArrayList<>();
        for (ReplicaSlot slot : slots) {
            ShardInspector.Finding finding = findings.get(slot.shard());
            shards.add(slot.replica()
                    .map(ShardReplica::status)
                    .orElseGet(() -> withoutReplica(slot.shard(), finding.leader(), finding.members())));
            LedgerTrouble found = finding.trouble();
            if (found != null) {
                if (found.cause() == LedgerTrouble.Cause.NO_LEADER) {
                    troubles.removeIf(local -> local.cause() == found.cause() && local.shard() == found.shard());
                }
                troubles.add(TroubleRegistry.trouble(found.cause(), found.shard(), found.message()));
            }
        }
        return new LedgerStatus(charter.ledger(), shards, troubles);
    }

    private LedgerStatus.OfShard remoteStatus(int shard) {
        String leader = finder.leader(shard).map(LedgerPeer::name).orElse("");
        List<String> holders = node.agents().holders(charter.ledger(), shard).stream()
                .map(LedgerPeer::name)
                .toList();
        return withoutReplica(shard, leader, holders);
    }

    private static LedgerStatus.OfShard withoutReplica(int shard, String leader, List<String> members) {
        return new LedgerStatus.OfShard(shard, LedgerStatus.Part.NONE, leader, members, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    void close() {
        lanes.close();
        // The results are ignored: a failed leadership transfer only costs an election.
        try (ExecutorService executor = LedgerThreads.scope()) {
            for (ReplicaSlot slot : slots) {
                var _ = executor.submit(() -> {
                    slot.close();
                    return slot;
                });
            }
        }
    }
}

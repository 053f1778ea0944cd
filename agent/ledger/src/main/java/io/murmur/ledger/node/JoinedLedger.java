package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.request.ShardLanes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The parts that an agent has once it knows its ledger. */
final class JoinedLedger {
    private final NodeContext node;
    private final RaftHost host;
    private final Charter charter;
    private final List<ReplicaSlot> slots;
    private final List<ShardInspector> inspectors;
    private final LeaderFinder finder;
    private final ShardLanes lanes;
    private final AdminDesk adminDesk;

    JoinedLedger(NodeContext node, RaftHost host, Charter charter, PeerRequestHandler desk) {
        this.node = node;
        this.host = host;
        this.charter = charter;
        slots = IntStream.range(0, charter.shards())
                .mapToObj(shard -> new ReplicaSlot(node, host, charter, shard))
                .toList();
        inspectors = slots.stream()
                .map(slot -> new ShardInspector(node, charter, slot))
                .toList();
        finder = new LeaderFinder(node, charter, slots, desk::answer);
        lanes = new ShardLanes(charter, finder, node.electionTimeouts(2));
        adminDesk = new AdminDesk(node, charter, slots, desk, lanes, finder);
    }

    void start(PeriodicTasks chores) {
        LedgerTrouble.Cause degraded = LedgerTrouble.Cause.DEGRADED;
        chores.repeat("ending late requests", -1, degraded, 50, lanes::expire);
        chores.repeat("reconnecting", -1, degraded, 2000, this::keepConnected);
        chores.repeat("comparing ledgers", -1, degraded, 1000, this::findOtherLedgers);
        chores.repeat("weighing the replicas", -1, degraded, 1000, this::weighReplicas);
        adminDesk.start(chores);
        for (ReplicaSlot slot : slots) {
            ShardKeeper keeper = new ShardKeeper(node, slot, lanes);
            chores.repeat("keeping the replica", slot.shard(), LedgerTrouble.Cause.STORAGE, 200, slot::tend);
            chores.repeat("taking a snapshot", slot.shard(), LedgerTrouble.Cause.STORAGE, 500, slot::compact);
            chores.repeat("moving a replica", slot.shard(), degraded, 250, new ShardMover(node, charter, slot)::tend);
            chores.repeat("ending sessions and transactions", slot.shard(), degraded, 250, keeper::tend);
            chores.repeat("checking the members", slot.shard(), degraded, 1000, inspectors.get(slot.shard())::monitor);
            chores.repeat("hashing", slot.shard(), degraded, 1000, keeper::tellRoot);
        }
    }

    /**
     * Keeps Raft's connections to all fellow members open, so that an election waits for no handshake. One is renewed
     * if it fails both before and after its member has answered on another.
     */
    private void keepConnected() {
        Set<LedgerPeer> fellows = new HashSet<>();
        slots.forEach(slot -> slot.replica()
                .ifPresent(replica -> fellows.addAll(replica.group().members())));
        fellows.remove(node.self());
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            fellows.forEach(peer -> together.execute(() -> {
                if (!host.probe(peer)
                        && node.ask(peer, 0, new PeerRequest.ShowCharter()) instanceof PeerReply.Chartered
                        && !host.probe(peer)) {
                    host.reconnect(peer);
                }
            }));
        }
    }

    private void findOtherLedgers() {
        String others = node.cards()
                .alive()
                .filter(card -> !card.ledger().isEmpty() && !card.ledger().equals(charter.ledger()))
                .map(card -> card.peer().name())
                .limit(5)
                .collect(Collectors.joining(", "));
        node.troubles()
                .set(
                        !others.isEmpty(),
                        -1,
                        LedgerTrouble.Cause.OTHER_LEDGER,
                        "the swarm has a second ledger, at " + others);
    }

    /** Replicas must take the same writes whatever their heaps, so a small heap can only be reported. */
    private void weighReplicas() {
        long needed = slots.stream()
                .flatMap(slot -> slot.replica().stream())
                .mapToLong(replica -> replica.sizes().heapBytes())
                .sum();
        long heap = Runtime.getRuntime().maxMemory();
        node.troubles()
                .set(
                        needed > heap / 4 * 3,
                        -1,
                        LedgerTrouble.Cause.NEARLY_FULL,
                        "the replicas here may need " + (needed >> 20) + " MiB of a heap of " + (heap >> 20)
                                + " MiB: raise -Xmx in MURMUR_JAVA_OPTS");
    }

    LedgerAdmin admin() {
        return adminDesk.admin();
    }

    ShardLanes lanes() {
        return lanes;
    }

    List<ReplicaSlot> slots() {
        return slots;
    }

    LedgerStatus status() {
        List<LedgerStatus.OfShard> shards = slots.stream()
                .map(slot -> slot.replica().map(ShardReplica::status).orElseGet(() -> hearsay(slot.shard())))
                .toList();
        return new LedgerStatus(charter.ledger(), shards, node.troubles().all());
    }

    /** Returns the status after asking the replicas of all shards. */
    LedgerStatus inspect() {
        List<CompletableFuture<ShardInspector.Finding>> pending = inspectors.stream()
                .map(inspector -> CompletableFuture.supplyAsync(inspector::inspect, Thread::startVirtualThread))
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
                troubles.add(TroubleBoard.trouble(found.cause(), found.shard(), found.message()));
            }
        }
        return new LedgerStatus(charter.ledger(), shards, troubles);
    }

    private LedgerStatus.OfShard hearsay(int shard) {
        String leader = finder.leader(shard).map(LedgerPeer::name).orElse("");
        List<String> holders = node.cards().holders(charter.ledger(), shard).stream()
                .map(LedgerPeer::name)
                .toList();
        return withoutReplica(shard, leader, holders);
    }

    private static LedgerStatus.OfShard withoutReplica(int shard, String leader, List<String> members) {
        return new LedgerStatus.OfShard(shard, LedgerStatus.Part.NONE, leader, members, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    void close() {
        lanes.close();
        // A handover that fails costs the others an election and nothing else, so no result is read.
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ReplicaSlot slot : slots) {
                var _ = together.submit(() -> {
                    slot.close();
                    return slot;
                });
            }
        }
    }
}

package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.AdminLinks;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.backup.ReplicaAdmin;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.ledger.request.ShardLanes;
import io.murmur.ledger.request.ShardRoutes;
import io.murmur.ledger.state.ShardState;
import java.util.List;

/** Connects backups, restores and erasures to this agent's replicas and to the other agents. */
final class AdminService implements AdminLinks.Agents {
    private final NodeContext node;
    private final Charter charter;
    private final List<ReplicaSlot> slots;
    private final PeerRequestHandler handler;
    private final LedgerAdmin admin;
    private final List<ReplicaAdmin> replicas;

    AdminService(
            NodeContext node,
            Charter charter,
            List<ReplicaSlot> slots,
            PeerRequestHandler handler,
            ShardLanes lanes,
            ShardRoutes routes) {
        this.node = node;
        this.charter = charter;
        this.slots = slots;
        this.handler = handler;
        AdminLinks links = new AdminLinks(
                charter, lanes, routes, this, node.settings().pacing().deadline());
        admin = new LedgerAdmin(links);
        replicas = slots.stream()
                .map(slot -> new ReplicaAdmin(node.settings(), links, node.self(), slot.shard(), slot::replica))
                .toList();
        handler.administer(replicas);
    }

    void start(PeriodicTasks tasks) {
        for (ReplicaSlot slot : slots) {
            ReplicaAdmin replica = replicas.get(slot.shard());
            tasks.repeat("erasing deleted values", slot.shard(), LedgerTrouble.Cause.STORAGE, 250, replica::erase);
            tasks.repeat("tracking backups and restores", slot.shard(), LedgerTrouble.Cause.DEGRADED, 1000, () -> {
                replica.expire();
                boolean restoring = slot.replica()
                        .filter(running -> running.read(ShardState::isRestoring))
                        .isPresent();
                node.troubles()
                        .set("restore", restoring, slot.shard(), LedgerTrouble.Cause.DEGRADED, ShardState.RESTORING);
            });
        }
    }

    LedgerAdmin admin() {
        return admin;
    }

    @Override
    public PeerReply call(LedgerPeer peer, int shard, AdminRequest request) {
        PeerRequest.Body body = new PeerRequest.Admin(request);
        return peer.id().equals(node.self().id())
                ? handler.handle(new PeerRequest(peer.id(), charter.ledger(), shard, body))
                        .join()
                : node.call(peer, shard, body);
    }

    @Override
    public List<LedgerPeer> alive() {
        return node.agents()
                .alive()
                .filter(agent -> agent.ledger().equals(charter.ledger()))
                .map(MemberRecord::peer)
                .toList();
    }

    @Override
    public List<LedgerPeer> holders(int shard) {
        return node.agents().holders(charter.ledger(), shard);
    }
}

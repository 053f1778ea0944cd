package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.backup.ReplicaAdmin;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LockQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Handles requests from other agents, and local ones for shards led here. Never blocks its caller. */
final class PeerRequestHandler {
    private static final int WAITING_MAX = 16_384;

    private final NodeContext node;
    private final LedgerFounding founding;
    private final Semaphore permits = new Semaphore(WAITING_MAX);
    private volatile List<ReplicaSlot> slots = List.of();
    private volatile List<ReplicaAdmin> admins = List.of();

    PeerRequestHandler(NodeContext node, LedgerFounding founding) {
        this.node = node;
        this.founding = founding;
    }

    /** Must be called before {@link #serve}. */
    void administer(List<ReplicaAdmin> all) {
        admins = all;
    }

    void serve(List<ReplicaSlot> all) {
        slots = all;
    }

    /** Handles a request on an event loop. Appending takes Ratis's locks, so a write moves to another thread. */
    CompletableFuture<PeerReply> receive(PeerRequest request, Optional<Witness> witness) {
        return request.body() instanceof PeerRequest.Submit(CommandBatch batch) && batch.needsEntry()
                ? CompletableFuture.completedFuture(request).thenComposeAsync(this::handle, LedgerThreads.POOL)
                : handle(request, witness);
    }

    CompletableFuture<PeerReply> handle(PeerRequest request) {
        return handle(request, Optional.empty());
    }

    private CompletableFuture<PeerReply> handle(PeerRequest request, Optional<Witness> witness) {
        if (!request.to().equals(node.self().id())) {
            return decline("another member has its address now");
        }
        return switch (request.body()) {
            case PeerRequest.ShowCharter _ -> CompletableFuture.completedFuture(founding.showCharter());
            case PeerRequest.Pledge pledge -> async(() -> founding.pledge(pledge));
            case PeerRequest.Invite invite -> atSlot(request, slot -> async(() -> slot.invite(invite)));
            case PeerRequest.Dismiss dismiss -> atSlot(request, slot -> async(() -> slot.dismiss(dismiss)));
            case PeerRequest.Submit(CommandBatch batch)
            when !batch.needsEntry() ->
                atLeader(request, replica -> slots.get(replica.shard()).reader().offer(batch, witness));
            case PeerRequest.Submit(CommandBatch batch) -> atLeader(request, replica -> replica.submit(batch));
            case PeerRequest.Follow(String prefix, long after) ->
                atLeader(request, replica -> async(() -> new PeerReply.Changes(replica.follow(prefix, after))));
            case PeerRequest.Prove prove -> atLeader(request, replica -> async(() -> prove(replica, prove)));
            case PeerRequest.Locks(LockQuery query) -> atLeader(request, replica -> async(() -> locks(replica, query)));
            case PeerRequest.Inspect _ ->
                atSlot(request, slot -> CompletableFuture.completedFuture(ShardInspector.reply(node, slot)));
            case PeerRequest.Admin(AdminRequest admin) ->
                atSlot(request, slot -> async(() -> admins.get(slot.shard()).handle(admin)));
        };
    }

    private static PeerReply locks(ShardReplica replica, LockQuery query) throws InterruptedException {
        return switch (query) {
            case LockQuery.Changed changed -> new PeerReply.Locks(replica.follow(changed));
            case LockQuery.Held held ->
                replica.read(state -> state.nowMillis() < held.askedMillis()
                        ? new PeerReply.Declined("it is behind")
                        : new PeerReply.Locks(state.locks(held)));
        };
    }

    private static PeerReply prove(ShardReplica replica, PeerRequest.Prove request) {
        LedgerProof proof = replica.readTree(request.position(), tree -> tree.prove(request.key()));
        if (proof.root().position() < request.position()) {
            return new PeerReply.Declined("it is behind");
        }
        if (request.version() == 0 || request.version() == proof.value().version()) {
            return new PeerReply.Proven(proof);
        }
        ChangeFeed.Numbered write = replica.read(state -> state.written(request.key(), request.version()));
        return new PeerReply.Proven(replica.readTree(0, tree -> tree.prove(write)));
    }

    private CompletableFuture<PeerReply> atSlot(
            PeerRequest request, Function<ReplicaSlot, CompletableFuture<PeerReply>> action) {
        boolean known =
                request.ledger().equals(node.file().ledger()) && request.shard() >= 0 && request.shard() < slots.size();
        return known
                ? action.apply(slots.get(request.shard()))
                : decline(node.self().name() + " has not joined this ledger");
    }

    private CompletableFuture<PeerReply> atLeader(
            PeerRequest request, Function<ShardReplica, CompletableFuture<PeerReply>> action) {
        return atSlot(
                request,
                slot -> slot.leading()
                        .map(action)
                        .map(reply -> reply.thenCompose(admins.get(slot.shard())::afterHolds))
                        .orElseGet(() -> redirect(slot)));
    }

    private static CompletableFuture<PeerReply> redirect(ReplicaSlot slot) {
        Optional<LedgerPeer> leader =
                slot.replica().flatMap(replica -> replica.group().leader());
        return leader.isEmpty()
                ? decline("it has no leader")
                : CompletableFuture.completedFuture(new PeerReply.Elsewhere(leader.get()));
    }

    private CompletableFuture<PeerReply> async(Callable<PeerReply> work) {
        if (!permits.tryAcquire()) {
            return decline("too many requests wait at " + node.self().name());
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.call();
                    } catch (LedgerException e) {
                        return new PeerReply.Rejected(e.reason(), e.getMessage());
                    } catch (Exception e) {
                        return new PeerReply.Declined(RaftHost.describe(e));
                    } finally {
                        permits.release();
                    }
                },
                LedgerThreads.POOL);
    }

    private static CompletableFuture<PeerReply> decline(String why) {
        return CompletableFuture.completedFuture(new PeerReply.Declined(why));
    }
}

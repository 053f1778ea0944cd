package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.link.AdminRequest;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.ShardState;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves backup, restore and erasure requests for one shard at this agent. */
public final class ReplicaAdmin {
    private final LedgerPeer self;
    private final Supplier<Optional<ShardReplica>> replica;
    private final CutRegistry cuts = new CutRegistry();
    private final ReplicaEraser eraser;

    /**
     * Creates the handler for one shard.
     *
     * @param replica supplies the local replica, if it is running
     */
    public ReplicaAdmin(
            LedgerSettings settings,
            AdminLinks links,
            LedgerPeer self,
            int shard,
            Supplier<Optional<ShardReplica>> replica) {
        this.self = self;
        this.replica = replica;
        this.eraser = new ReplicaEraser(
                links,
                RaftHost.replicaDirectory(settings.directory(), links.charter(), shard),
                settings.pacing().eraseAfter(),
                replica);
    }

    /** Handles a request. May block for seconds. */
    public PeerReply handle(AdminRequest request) {
        return switch (request) {
            case AdminRequest.Probe _ -> new PeerReply.Admin(new AdminReply.Confirmed());
            case AdminRequest.Describe _ -> atLeader(this::describe);
            case AdminRequest.Hold hold -> atLeader(leader -> cuts.hold(leader, hold));
            case AdminRequest.Resume resume -> atLeader(leader -> cuts.resume(leader, resume));
            case AdminRequest.ReadCut read -> new PeerReply.Admin(cuts.read(read));
            case AdminRequest.DropCut(long cut) -> new PeerReply.Admin(cuts.drop(cut));
            case AdminRequest.Erase(long index) ->
                replica.get().isPresent()
                        ? new PeerReply.Admin(eraser.request(index))
                        : new PeerReply.Rejected(LedgerException.Reason.UNAVAILABLE, "its replica is not running");
        };
    }

    private PeerReply atLeader(Function<ShardReplica, AdminReply> action) {
        return replica.get()
                .filter(running -> running.group().isLeader())
                .<PeerReply>map(leader -> new PeerReply.Admin(action.apply(leader)))
                .orElse(new PeerReply.Declined("it is not the leader"));
    }

    private AdminReply describe(ShardReplica leader) {
        return new AdminReply.Described(
                self, leader.group().members(), leader.group().commitIndex(), leader.read(ShardState::counter));
    }

    /**
     * Delays a leader's response during a cut. Every response that exposes the shard's state must pass through here.
     */
    public CompletableFuture<PeerReply> afterHolds(PeerReply response) {
        return cuts.afterHolds(response);
    }

    /** Frees abandoned cuts. */
    public void expire() {
        cuts.expire();
    }

    /** Erases deleted values if due or requested. Called several times a second, by one thread. */
    public void erase() throws IOException {
        eraser.run();
    }
}

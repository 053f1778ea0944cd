package io.murmur.ledger.raft;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other members where their logs end, from a replica's start until it has caught up with a leader.
 *
 * <p>The replica's folder may be an old copy, mark included, and nothing in the folder shows that. So the replica
 * supports no candidate whose log is behind that of a reachable member. That member can win the election instead.
 */
final class PeerSurvey {

    /** A member that has not won after this many rounds cannot win, and is no longer waited for. */
    private static final int ROUNDS_MAX = 100;

    /** No member has this id. So a pre-vote in its name is always refused, changes nothing, and names the last entry. */
    private static final ByteString REQUESTOR = ByteString.copyFromUtf8("survey");

    private volatile @Nullable TermIndex longest;
    private volatile boolean finished;

    /** Returns whether the replica may support a candidate with this last entry. Before the first round it may not. */
    boolean permits(TermIndex candidate) {
        TermIndex known = longest;
        return finished || (known != null && (known.getTerm() == 0 || candidate.compareTo(known) >= 0));
    }

    boolean isFinished() {
        return finished;
    }

    void finish() {
        finished = true;
    }

    /** Repeats the survey twice per election timeout until it is finished. */
    void run(RaftServer.Division division) {
        TermIndex previous = TermIndex.PROTO_DEFAULT;
        int rounds = 0;
        while (!finished && division.getInfo().isAlive()) {
            TermIndex found = askAll(division);
            rounds = found.equals(previous) && division.getInfo().getLeaderId() == null ? rounds + 1 : 0;
            previous = found;
            longest = rounds < ROUNDS_MAX ? found : TermIndex.PROTO_DEFAULT;
            LockSupport.parkNanos(division.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS) / 2);
        }
    }

    private static TermIndex askAll(RaftServer.Division division) {
        List<CompletableFuture<TermIndex>> answers = division.getRaftConf().getAllPeers().stream()
                .filter(peer -> !peer.getId().equals(division.getId()))
                .map(peer -> CompletableFuture.supplyAsync(() -> ask(division, peer), Thread::startVirtualThread))
                .toList();
        return answers.stream()
                .map(CompletableFuture::join)
                .max(TermIndex::compareTo)
                .orElse(TermIndex.PROTO_DEFAULT);
    }

    private static TermIndex ask(RaftServer.Division division, RaftPeer peer) {
        var header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(REQUESTOR)
                .setReplyId(peer.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()));
        // The highest possible entry passes the peer's own conditions for votes.
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header)
                .setPreVote(true)
                .setCandidateLastEntry(ReplicaMark.UNKNOWN.toProto())
                .build();
        try {
            return TermIndex.valueOf(
                    division.getRaftServer().getServerRpc().requestVote(request).getLastEntry());
        } catch (IOException | RuntimeException _) {
            return TermIndex.PROTO_DEFAULT;
        }
    }
}

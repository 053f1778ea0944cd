package io.murmur.ledger.raft;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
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

    /** One failure may be a pause or a connection that is being reopened. After this many, a member is unreachable. */
    private static final int FAILURES_MAX = 3;

    /** No member has this id. So a pre-vote in its name is always refused, changes nothing, and names the last entry. */
    private static final ByteString REQUESTOR = ByteString.copyFromUtf8("survey");

    private final Map<RaftPeerId, TermIndex> lastEntries = new HashMap<>();
    private final Map<RaftPeerId, Integer> failures = new HashMap<>();

    /** The longest log of a reachable member. It is null until each member has answered or is unreachable. */
    private volatile @Nullable TermIndex longest;

    private volatile boolean finished;

    /** Returns whether the replica may support a candidate with this last entry. */
    boolean permits(TermIndex candidate) {
        TermIndex known = longest;
        return finished || (known != null && (known.getTerm() == 0 || candidate.compareTo(known) >= 0));
    }

    static boolean isSurvey(RequestVoteRequestProto request) {
        return request.getServerRequest().getRequestorId().equals(REQUESTOR);
    }

    boolean isFinished() {
        return finished;
    }

    void finish() {
        finished = true;
    }

    /** Repeats the survey twice per election timeout until it is finished. */
    void run(RaftServer.Division division) {
        while (!finished && division.getInfo().isAlive()) {
            Map<RaftPeerId, CompletableFuture<Optional<TermIndex>>> asked = new HashMap<>();
            for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
                if (!peer.getId().equals(division.getId())) {
                    asked.put(
                            peer.getId(),
                            CompletableFuture.supplyAsync(() -> ask(division, peer), Thread::startVirtualThread));
                }
            }
            Map<RaftPeerId, Optional<TermIndex>> answers = new HashMap<>();
            asked.forEach((peer, answer) -> answers.put(peer, answer.join()));
            record(answers);
            LockSupport.parkNanos(division.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS) / 2);
        }
    }

    /** Takes the answers of one round. A member that has not answered has an empty one. */
    void record(Map<RaftPeerId, Optional<TermIndex>> answers) {
        lastEntries.keySet().retainAll(answers.keySet());
        failures.keySet().retainAll(answers.keySet());
        boolean complete = true;
        for (var answer : answers.entrySet()) {
            RaftPeerId peer = answer.getKey();
            if (answer.getValue().isPresent()) {
                lastEntries.put(peer, answer.getValue().get());
                failures.remove(peer);
            } else if (failures.merge(peer, 1, Integer::sum) >= FAILURES_MAX) {
                lastEntries.put(peer, TermIndex.PROTO_DEFAULT);
            }
            complete &= lastEntries.containsKey(peer);
        }
        if (complete) {
            longest = lastEntries.values().stream().max(TermIndex::compareTo).orElse(TermIndex.PROTO_DEFAULT);
        }
    }

    private static Optional<TermIndex> ask(RaftServer.Division division, RaftPeer peer) {
        var header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(REQUESTOR)
                .setReplyId(peer.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()));
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header)
                .setPreVote(true)
                .build();
        try {
            return Optional.of(TermIndex.valueOf(
                    division.getRaftServer().getServerRpc().requestVote(request).getLastEntry()));
        } catch (IOException | RuntimeException _) {
            return Optional.empty();
        }
    }
}

package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerThreads;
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
 * Polls the other members for their last entries, from a replica's start until it has caught up with a leader.
 *
 * <p>The replica's directory may be an old copy, mark included, which cannot be detected locally. So the replica
 * supports no candidate whose log is behind that of a reachable member. That member can win the election instead.
 *
 * <p>The replica does not vote until each member has responded or is unreachable, since any of them may have the longer
 * log. If an old copy and lagging members form a majority while no such member responds, they elect a leader, and the
 * writes that only the others had are lost.
 */
final class PeerSurvey {

    /** One failure may be a pause or a connection that is being reopened. After this many, a member is unreachable. */
    private static final int FAILURES_MAX = 3;

    /**
     * No member has this id, so a pre-vote from it is always rejected. The rejection changes nothing, and contains the
     * last entry.
     */
    private static final ByteString REQUESTOR = ByteString.copyFromUtf8("survey");

    private final Map<RaftPeerId, TermIndex> lastEntries = new HashMap<>();
    private final Map<RaftPeerId, Integer> failures = new HashMap<>();

    /** The longest log of a reachable member. Null until each member has responded or is unreachable. */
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
            Map<RaftPeerId, CompletableFuture<Optional<TermIndex>>> pending = new HashMap<>();
            for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
                if (!peer.getId().equals(division.getId())) {
                    pending.put(
                            peer.getId(),
                            CompletableFuture.supplyAsync(() -> query(division, peer), LedgerThreads.POOL));
                }
            }
            Map<RaftPeerId, Optional<TermIndex>> responses = new HashMap<>();
            pending.forEach((peer, response) -> responses.put(peer, response.join()));
            record(responses);
            LockSupport.parkNanos(division.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS) / 2);
        }
    }

    /** Records the responses of one round. A member that did not respond maps to empty. */
    void record(Map<RaftPeerId, Optional<TermIndex>> responses) {
        lastEntries.keySet().retainAll(responses.keySet());
        failures.keySet().retainAll(responses.keySet());
        boolean complete = true;
        for (var response : responses.entrySet()) {
            RaftPeerId peer = response.getKey();
            if (response.getValue().isPresent()) {
                lastEntries.put(peer, response.getValue().get());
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

    private static Optional<TermIndex> query(RaftServer.Division division, RaftPeer peer) {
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

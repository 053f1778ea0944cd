package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.ShardPlacement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;

/** One replica's view of its Raft group, with membership changes and leadership transfer. */
public final class ShardGroup {
    private final RaftServer.Division division;

    ShardGroup(RaftServer.Division division) {
        this.division = division;
    }

    RaftServer.Division division() {
        return division;
    }

    public boolean isLeader() {
        return division.getInfo().isAlive() && division.getInfo().isLeaderReady();
    }

    public Optional<LedgerPeer> leader() {
        return Optional.ofNullable(division.getInfo().getLeaderId())
                .filter(_ -> division.getInfo().isAlive())
                .map(id -> division.getRaftConf().getPeer(id))
                .map(ShardGroup::fromRatis);
    }

    /** Returns the members. During joint consensus, these are the old and the new ones. */
    public List<LedgerPeer> members() {
        return division.getRaftConf().getAllPeers().stream()
                .map(ShardGroup::fromRatis)
                .distinct()
                .sorted(Comparator.comparing(LedgerPeer::id))
                .toList();
    }

    /** Returns the index of the current configuration entry. */
    public long membersIndex() {
        return division.getRaftConf().getLogEntryIndex();
    }

    /** Returns whether no membership change is in progress. */
    public boolean isSettled() {
        return isSettled(division.getRaftConf());
    }

    private boolean isSettled(RaftConfiguration members) {
        return members.getPreviousPeers().isEmpty() && members.getLogEntryIndex() <= commitIndex();
    }

    /** Returns the claim to lead in a term of which this replica has applied an entry. */
    Optional<Leadership> leadership(long appliedTerm) {
        RaftConfiguration members = division.getRaftConf();
        long committed = commitIndex();
        // The term is read last. It only grows, so the role and the members are those of that term.
        if (!isLeader() || !isSettled(members) || members.getPeer(division.getId()) == null || term() != appliedTerm) {
            return Optional.empty();
        }
        List<LedgerPeer> followers = members.getCurrentPeers().stream()
                .filter(peer -> !peer.getId().equals(division.getId()))
                .map(ShardGroup::fromRatis)
                .toList();
        return Optional.of(new Leadership(division.getId().toString(), appliedTerm, committed, followers));
    }

    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    public long commitIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    public LedgerStatus.Part role() {
        DivisionInfo info = division.getInfo();
        if (info.isLeader()) {
            return LedgerStatus.Part.LEADER;
        }
        if (division.getRaftConf().getPeer(division.getId()) == null) {
            return LedgerStatus.Part.JOINING;
        }
        return info.isCandidate() ? LedgerStatus.Part.CANDIDATE : LedgerStatus.Part.FOLLOWER;
    }

    /** Returns the time since each follower last responded. Empty unless this replica leads. */
    public Map<LedgerPeer, Duration> timeSinceResponse() {
        Map<LedgerPeer, Duration> silences = new LinkedHashMap<>();
        for (ServerRpcProto follower :
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            silences.put(
                    fromRatis(ProtoUtils.toRaftPeer(follower.getId())),
                    Duration.ofMillis(follower.getLastRpcElapsedTimeMs()));
        }
        return silences;
    }

    /**
     * Catches up the new member as a learner, then swaps it in by joint consensus. Fails if the members have changed.
     */
    public void swap(List<LedgerPeer> members, ShardPlacement.Swap swap) throws IOException {
        List<LedgerPeer> next = new ArrayList<>(members);
        next.set(next.indexOf(swap.out()), swap.in());
        var change = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(toRatis(members))
                .setServersInNewConf(toRatis(next))
                .build();
        RaftHost.require(division.getRaftServer()
                .setConfiguration(new SetConfigurationRequest(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        0,
                        change)));
    }

    /** Resets the connection to a learner that failed. It may be left from an earlier membership, under an old key. */
    public void reconnect(LedgerPeer peer) {
        division.getRaftServer()
                .getServerRpc()
                .handleException(RaftPeerId.valueOf(peer.id()), new IOException("failed"), true);
    }

    /** Transfers leadership to a follower, without waiting for an election timeout. */
    public void transferLeadership(LedgerPeer successor) throws IOException {
        RaftHost.require(division.getRaftServer()
                .transferLeadership(new TransferLeadershipRequest(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        0,
                        RaftPeerId.valueOf(successor.id()),
                        1000)));
    }

    static List<RaftPeer> toRatis(List<LedgerPeer> peers) {
        return peers.stream()
                .map(peer -> RaftPeer.newBuilder()
                        .setId(peer.id())
                        .setAddress(peer.address())
                        .build())
                .toList();
    }

    static LedgerPeer fromRatis(RaftPeer peer) {
        return new LedgerPeer(peer.getId().toString(), peer.getAddress());
    }
}

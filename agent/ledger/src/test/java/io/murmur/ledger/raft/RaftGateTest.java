package io.murmur.ledger.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.state.ShardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

class RaftGateTest {
    private final RaftGroupId group = RaftGroupId.randomId();
    private final ReplicaAssignment assignment = new ReplicaAssignment(0, 5, 100);
    private final Path folder = Path.of("shards/unused");
    private final ReplicaGuard guard = new ReplicaGuard(folder, "a~new", assignment, false, _ -> {});
    private final ShardMachine machine =
            new ShardMachine(assignment, folder, guard, pieces -> new ShardState(List.of(), 1, pieces), _ -> {});
    private final RaftGate gate = new RaftGate(RaftPeerId.valueOf("a~new"), Map.of(group, machine));

    private RaftRpcRequestProto.Builder to(String id) {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(ByteString.copyFromUtf8(id))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group));
    }

    private boolean appends(String id, long term) {
        return gate.admits(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(to(id))
                .setLeaderTerm(term)
                .build());
    }

    private boolean votes(String id, long term, long index) {
        return gate.admits(RequestVoteRequestProto.newBuilder()
                .setServerRequest(to(id))
                .setCandidateLastEntry(TermIndex.valueOf(term, index).toProto())
                .build());
    }

    @Test
    void aMemberVotesOnlyAfterItHasSurveyedItsPeers() {
        assertTrue(appends("a~new", 5));
        assertFalse(votes("a~new", 5, 100));
    }

    @Test
    void aMemberRejectsMessagesForItsOldId() {
        guard.survey().finish();
        assertTrue(appends("a~new", 5) && votes("a~new", 5, 100));
        assertFalse(appends("a~old", 5) || votes("a~old", 5, 100));
    }

    @Test
    void aMemberIgnoresWhatPredatesItsAssignment() {
        guard.survey().finish();
        assertFalse(appends("a~new", 4) || votes("a~new", 4, 200) || votes("a~new", 5, 99));
    }

    @Test
    void aMemberWhoseLogFailedAcknowledgesNothing() {
        machine.notifyLogFailed(new IOException("No space left on device"), null);
        assertFalse(appends("a~new", 5));
    }
}

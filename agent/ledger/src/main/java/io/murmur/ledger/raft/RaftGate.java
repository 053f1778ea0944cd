package io.murmur.ledger.raft;

import io.murmur.ledger.link.GuardedListener;
import io.murmur.ledger.link.PeerLinks;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Filters the messages that reach Ratis, and records the votes and acknowledgements in its replies.
 *
 * <p>Ratis does not check a message's recipient. An agent with a new disk at an old address would acknowledge entries
 * under its old id, and count twice. Ratis's own client and admin services are disabled.
 */
final class RaftGate implements ServerInterceptor {
    private static final String RAFT = "ratis.grpc.RaftServerProtocolService";

    private final ByteString self;
    private final Map<RaftGroupId, ShardMachine> machines;

    RaftGate(RaftPeerId self, Map<RaftGroupId, ShardMachine> machines) {
        this.self = self.toByteString();
        this.machines = machines;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String service = call.getMethodDescriptor().getServiceName();
        if (PeerLinks.SERVICE.equals(service)) {
            return next.startCall(call, headers);
        }
        if (!RAFT.equals(service)) {
            call.close(Status.UNIMPLEMENTED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new GuardedListener<>(
                call,
                next.startCall(withRecordedReplies(call), headers),
                Status.FAILED_PRECONDITION.withDescription("no such member here"),
                message -> admits(message) ? withoutRepeatedMembers(message) : null);
    }

    private <Q, A> ServerCall<Q, A> withRecordedReplies(ServerCall<Q, A> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(A reply) {
                if (recorded(reply)) {
                    super.sendMessage(withoutEmptyLog(reply));
                }
            }
        };
    }

    /**
     * Records the vote or the acknowledgement in a reply. Returns false if that fails; the reply must then be dropped.
     */
    private boolean recorded(Object reply) {
        return switch (reply) {
            case RequestVoteReplyProto vote -> recorded(vote.getServerReply(), ReplicaGuard::recordVote);
            case AppendEntriesReplyProto append
            when append.getResult() == AppendResult.SUCCESS ->
                recorded(
                        append.getServerReply(),
                        guard -> guard.acknowledge(Math.max(append.getMatchIndex(), append.getFollowerCommit())));
            default -> true;
        };
    }

    private boolean recorded(RaftRpcReplyProto header, Consumer<ReplicaGuard> record) {
        ShardMachine machine =
                machines.get(RaftGroupId.valueOf(header.getRaftGroupId().getId()));
        if (machine == null) {
            return false;
        }
        try {
            record.accept(machine.guard());
            return true;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /**
     * Ratis treats an empty log as a lost disk, and does not count its vote. Here such a voter is a founder that has
     * missed the first entry, or one whose {@link ReplicaGuard} knows what it has lost, and the quorum may need it.
     * Ratis does count a vote that omits the last entry.
     */
    @SuppressWarnings("unchecked") // the copy has the class of the original
    private static <A> A withoutEmptyLog(A reply) {
        return reply instanceof RequestVoteReplyProto vote
                        && vote.getLastEntry().getTerm() == 0
                ? (A) vote.toBuilder().clearLastEntry().build()
                : reply;
    }

    /**
     * Each snapshot chunk carries the configuration, and Ratis syncs it each time. The first and the last are enough.
     */
    @SuppressWarnings("unchecked") // the copy has the class of the original
    private static <Q> Q withoutRepeatedMembers(Q message) {
        return message instanceof InstallSnapshotRequestProto install
                        && install.getSnapshotChunk().getRequestIndex() > 0
                        && !install.getSnapshotChunk().getDone()
                ? (Q) install.toBuilder()
                        .clearLastRaftConfigurationLogEntryProto()
                        .build()
                : message;
    }

    boolean admits(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto append ->
                reaches(append.getServerRequest(), machine -> follows(machine, append));
            // Ratis would miss a snapshot that arrives while it loads another.
            case InstallSnapshotRequestProto install ->
                reaches(
                        install.getServerRequest(),
                        machine -> machine.assignment().mayFollow(install.getLeaderTerm()) && !machine.isLoading());
            // Others would wait in vain for a member that cannot win.
            case RequestVoteRequestProto survey
            when PeerSurvey.isSurvey(survey) ->
                reaches(survey.getServerRequest(), machine -> machine.guard().mayLead());
            case RequestVoteRequestProto vote -> {
                TermIndex last = TermIndex.valueOf(vote.getCandidateLastEntry());
                yield reaches(
                        vote.getServerRequest(),
                        machine -> machine.assignment().mayVoteFor(last.getTerm(), last.getIndex())
                                && machine.guard().mayVoteFor(last));
            }
            case StartLeaderElectionRequestProto start ->
                reaches(start.getServerRequest(), machine -> machine.guard().mayLead());
            default -> false;
        };
    }

    private static boolean follows(ShardMachine machine, AppendEntriesRequestProto append) {
        if (!machine.assignment().mayFollow(append.getLeaderTerm())) {
            return false;
        }
        machine.guard().observe(append);
        return true;
    }

    /** After a failed write, Ratis would acknowledge entries that only its cache holds. */
    private boolean reaches(RaftRpcRequestProto header, Predicate<ShardMachine> condition) {
        ShardMachine machine =
                machines.get(RaftGroupId.valueOf(header.getRaftGroupId().getId()));
        return header.getReplyId().equals(self)
                && machine != null
                && machine.failure().isEmpty()
                && condition.test(machine);
    }
}

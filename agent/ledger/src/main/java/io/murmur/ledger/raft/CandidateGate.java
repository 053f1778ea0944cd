package io.murmur.ledger.raft;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Blocks outgoing vote requests from a replica that may not vote for its own log. A candidate's vote for itself never
 * passes the {@link RaftGate}, and Ratis's transport is a final class, so this is a proxy in front of it.
 */
final class CandidateGate implements InvocationHandler {
    private final RaftServer server;
    private final GrpcServicesImpl transport;

    private CandidateGate(RaftServer server, GrpcServicesImpl transport) {
        this.server = server;
        this.transport = transport;
    }

    static GrpcServices wrap(RaftServer server, GrpcServicesImpl transport) {
        return (GrpcServices) Proxy.newProxyInstance(
                GrpcServices.class.getClassLoader(),
                new Class<?>[] {GrpcServices.class},
                new CandidateGate(server, transport));
    }

    static GrpcServicesImpl unwrap(RaftServerRpc proxy) {
        return ((CandidateGate) Proxy.getInvocationHandler(proxy)).transport;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null && arguments[0] instanceof RequestVoteRequestProto vote && !permits(vote)) {
            throw new IOException("this replica may have lost entries, and does not stand for election");
        }
        try {
            return method.invoke(transport, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Probes and surveys are vote requests without a real requestor, and always pass. */
    private boolean permits(RequestVoteRequestProto vote) throws IOException {
        RaftRpcRequestProto header = vote.getServerRequest();
        return !header.getRequestorId().equals(server.getId().toByteString())
                || ShardMachine.of(server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId())))
                        .guard()
                        .mayVoteFor(TermIndex.valueOf(vote.getCandidateLastEntry()));
    }
}

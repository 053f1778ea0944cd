package io.murmur.ledger.raft;

import io.murmur.ledger.link.SwarmTls;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Ratis's gRPC transport, with {@link SwarmTls} and a {@link PromptAppender}. Ratis loads it by class name. */
public final class RaftTransport implements RpcType {
    static final String TLS = "murmur.tls";

    @Override
    public String name() {
        return RaftTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                SwarmTls tls = parameters.getNonNull(TLS, SwarmTls.class);
                GrpcServicesImpl transport = GrpcServicesImpl.newBuilder()
                        .setServer(server)
                        .setCustomizer(GrpcConfigKeys.Server.servicesCustomizer(parameters))
                        .setServerSslContextForServer(tls.forServer())
                        .setServerSslContextForClient(tls.forClient())
                        .build();
                return CandidateGate.wrap(server, transport);
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                return new PromptAppender(server, leader, follower);
            }
        };
    }
}

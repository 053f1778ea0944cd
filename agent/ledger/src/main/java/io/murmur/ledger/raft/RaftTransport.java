package io.murmur.ledger.raft;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Ratis's transport by gRPC, with a {@link PromptAppender}. Ratis finds it by the name of this class. */
public final class RaftTransport implements RpcType {
 @Override public String name() { return RaftTransport.class.getName(); }

 @Override public RpcFactory newFactory(Parameters parameters) {
  return new GrpcFactory(parameters) {
   @Override public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    return new PromptAppender(server, leader, follower);
   }
  };
 }
}

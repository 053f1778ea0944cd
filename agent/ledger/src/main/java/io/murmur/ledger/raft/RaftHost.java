package io.murmur.ledger.raft;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.RemovedKeyGuard;
import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ShardState;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;

/** An agent's Raft server. All replicas share one port, and start and stop independently. */
public final class RaftHost implements AutoCloseable {

    /** The parent directory of all replicas, inside the ledger's directory. */
    public static final String SHARDS = "shards";

    private final Map<RaftGroupId, ShardMachine> machines = new ConcurrentHashMap<>();
    private final LedgerSettings settings;
    private final RaftServer server;

    public RaftHost(LedgerSettings settings, LedgerPeer self, SwarmTls tls, ServerServiceDefinition service)
            throws IOException {
        this.settings = settings;
        RaftPeerId id = RaftPeerId.valueOf(self.id());
        Parameters parameters = new Parameters();
        parameters.put(RaftTransport.TLS, tls, SwarmTls.class);
        RaftGate gate = new RaftGate(id, machines);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, _) -> builder.addService(service)
                        .directExecutor()
                        .callExecutor(RaftHost::executor)
                        .intercept(gate)
                        .intercept(new RemovedKeyGuard(tls))
                        .keepAliveTime(30, TimeUnit.SECONDS));
        RaftProperties properties = RaftTuning.of(settings);
        // A new server opens every group that it finds, and fails if one does. So the real directory is set afterwards.
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().resolve("none").toFile()));
        server = RaftServer.newBuilder()
                .setServerId(id)
                .setProperties(properties)
                .setParameters(parameters)
                .setStateMachineRegistry(group -> requireNonNull(machines.get(group)))
                .build();
        RaftServerConfigKeys.setStorageDir(
                server.getProperties(),
                List.of(settings.directory().resolve(SHARDS).toFile()));
    }

    /** Ratis's handlers block. The ledger's own do not, and stay on the event loop. */
    private static Executor executor(ServerCall<?, ?> call, Metadata headers) {
        return PeerLinks.SERVICE.equals(call.getMethodDescriptor().getServiceName())
                ? Runnable::run
                : LedgerThreads.POOL;
    }

    public void listen() throws IOException {
        // Ratis would exit the process if the port is in use, and on any thread's uncaught exception.
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(handler);
        try {
            server.start();
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "the ledger cannot listen on " + settings.bind().getHostString() + ":"
                            + settings.bind().getPort() + ": " + describe(e),
                    e);
        }
    }

    /** Starts a replica from its directory. */
    public ShardReplica open(
            Charter charter, ReplicaAssignment assignment, List<LedgerMachine> own, Consumer<LedgerEvent> events)
            throws IOException {
        RaftGroupId id = groupId(charter, assignment.shard());
        Path directory = replicaDirectory(settings.directory(), charter, assignment.shard());
        boolean sole = charter.members().get(assignment.shard()).size() == 1;
        ReplicaGuard guard = new ReplicaGuard(directory, server.getId().toString(), assignment, sole, events);
        ShardMachine machine = new ShardMachine(
                assignment, directory, guard, pieces -> new ShardState(own, charter.shardBytesMax(), pieces), events);
        // The initial members apply only until the log contains a configuration.
        List<LedgerPeer> first = assignment.term() == 0 ? charter.members().get(assignment.shard()) : List.of();
        RaftGroup group = RaftGroup.valueOf(id, ShardGroup.toRatis(first));
        try {
            guard.open();
            machines.put(id, machine);
            require(server.groupManagement(
                    GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 0, group, false)));
            RaftServer.Division division = server.getDivision(id);
            LedgerThreads.POOL.execute(() -> guard.survey().run(division));
            return new ShardReplica(division, machine, charter, events);
        } catch (IOException | RuntimeException e) {
            machines.remove(id);
            guard.close();
            machine.unlock();
            throw new IOException(e);
        }
    }

    /** Stops a replica without deleting its directory. */
    public void stop(Charter charter, int shard) throws IOException {
        RaftGroupId id = groupId(charter, shard);
        ShardMachine machine = machines.remove(id);
        if (machine != null) {
            try (ReplicaGuard _ = machine.guard()) {
                require(server.groupManagement(
                        GroupManagementRequest.newRemove(ClientId.randomId(), server.getId(), 0, id, false, false)));
            }
        }
        CrashRepair.dropDrafts(replicaDirectory(settings.directory(), charter, shard));
    }

    /** Makes Raft connect to the address that a function returns for a member. Call it once, before a replica opens. */
    public RaftConnections redirect(UnaryOperator<LedgerPeer> locate) {
        return new RaftConnections(CandidateGate.unwrap(server.getServerRpc()).getProxies(), locate);
    }

    /** Returns whether Raft's connection to a member works. Requests a vote in no group, which the gate rejects. */
    public boolean probe(LedgerPeer peer) {
        var header = RaftRpcRequestProto.newBuilder()
                .setReplyId(RaftPeerId.valueOf(peer.id()).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.emptyGroupId()));
        try {
            server.getServerRpc()
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header)
                            .build());
            return true;
        } catch (IOException | RuntimeException e) {
            return Status.fromThrowable(e).getCode() == Status.Code.FAILED_PRECONDITION;
        }
    }

    /** Resets Raft's connection to a member. After a long partition, TCP and gRPC would wait minutes to retry. */
    public void reconnect(LedgerPeer peer) {
        server.getServerRpc().handleException(RaftPeerId.valueOf(peer.id()), new IOException("silent"), true);
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (ShardMachine machine : machines.values()) {
            machine.guard().close();
        }
    }

    public static Path replicaDirectory(Path directory, Charter charter, int shard) {
        return directory
                .resolve(SHARDS)
                .resolve(groupId(charter, shard).getUuid().toString());
    }

    /**
     * Returns the index of the highest entry that the replica in a directory has acknowledged: -1 if it has no mark,
     * and {@link Long#MAX_VALUE} if it has lost an unknown number of entries.
     */
    public static long acknowledgedIndex(Path directory) throws IOException {
        return MarkFiles.readLastIndex(directory);
    }

    /** Returns the root cause of a failure, in one line. */
    public static String describe(Throwable failure) {
        Throwable cause = failure.getCause();
        String message = failure.getMessage();
        if (cause != null) {
            return describe(cause);
        }
        return message == null || failure instanceof FileSystemException
                ? failure.toString()
                : message.replace('\n', ' ');
    }

    static void require(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("Raft rejected the request", reply.getException());
        }
    }

    private static RaftGroupId groupId(Charter charter, int shard) {
        return RaftGroupId.valueOf(new UUID(HexFormat.fromHexDigitsToLong(charter.ledger()), shard));
    }
}

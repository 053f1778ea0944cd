package io.murmur.ledger.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's sender of entries to one follower, for a log with one entry under way.
 *
 * <p>Ratis counts on the next entry to make up for two losses: of a signal that comes just before the sender waits, and of
 * an acknowledgement on a connection that breaks. Here the next entry waits for this one, so the shard would stand still.
 */
final class PromptAppender extends GrpcLogAppender {
    private final KeptSignal signal = new KeptSignal();

    PromptAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
        return CandidateGate.unwrap(getServer().getRaftServer().getServerRpc());
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /** Ratis also calls this for every answer and every commit, which give the sender nothing to do. */
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || shouldSendAppendEntries()) {
            signal.signal();
        }
    }

    /** The answer to a heartbeat acknowledges no entry. So the last entry follows it again, if a commit waits in vain. */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
            throws RaftLogIOException {
        AppendEntriesRequestProto request = readRequest(call, heartbeat);
        if (request != null) {
            // The leader's own copy has counted towards the commit index that the follower learns now.
            ShardMachine.of(getServer()).guard().acknowledge(request.getLeaderCommit());
        }
        if (request != null && request.getEntriesCount() == 0 && !hasPendingDataRequests()) {
            long last = getRaftLog().getNextIndex() - 1;
            if (getFollower().getMatchIndex() < last && getRaftLog().getLastCommittedIndex() < last) {
                getFollower().computeNextIndex(next -> Math.min(next, last));
            }
        }
        return request;
    }

    private @Nullable AppendEntriesRequestProto readRequest(long call, boolean heartbeat) throws RaftLogIOException {
        try {
            return super.newAppendEntriesRequest(call, heartbeat);
        } catch (RaftLogIOException e) {
            // An entry that a snapshot has just replaced is no damage.
            long first = getRaftLog().getStartIndex();
            if (isRunning() && first >= 0 && first <= getFollower().getNextIndex()) {
                ShardMachine.of(getServer()).guard().fail("its log cannot be read: " + RaftHost.describe(e));
            }
            throw e;
        }
    }

    /** Ratis assumes that a follower keeps what it has acknowledged, and would not send it again. */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        boolean lacksEntries = requestFirstIndex < 0 || replyNextIndex < requestFirstIndex;
        if (lacksEntries && replyNextIndex <= getFollower().getMatchIndex()) {
            // This is the only way to lower the match index.
            getFollower().setSnapshotIndex(replyNextIndex - 1);
        }
        return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /** Checks the snapshot before its last chunk, for which the follower gives up its own state. */
    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
        if (snapshot.getFiles().stream()
                .anyMatch(file -> file.getPath().toFile().length() != file.getFileSize())) {
            requireIntactSnapshot();
        }
        Iterable<InstallSnapshotRequestProto> chunks = super.newInstallSnapshotRequests(id, snapshot);
        return () -> StreamSupport.stream(chunks.spliterator(), false)
                .peek(chunk -> {
                    if (chunk.getSnapshotChunk().getDone()) {
                        requireIntactSnapshot();
                    }
                })
                .iterator();
    }

    private void requireIntactSnapshot() {
        ShardMachine machine = ShardMachine.of(getServer());
        try {
            if (machine.getStateMachineStorage().isDamaged()) {
                throw new IOException("it is missing or damaged");
            }
        } catch (IOException e) {
            if (isRunning()) {
                machine.guard().fail("its snapshot cannot be read: " + RaftHost.describe(e));
            }
            throw new UncheckedIOException(e);
        }
    }

    /** A signal for one thread, which stays until that thread waits. */
    static final class KeptSignal extends AwaitForSignal {
        private final BlockingQueue<Boolean> given = new ArrayBlockingQueue<>(1);

        KeptSignal() {
            super("appender");
        }

        @Override
        public void signal() {
            given.offer(true);
        }

        @Override
        public void await() throws InterruptedException {
            given.take();
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
            return given.poll(time, unit) != null;
        }
    }
}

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
 * Adapts Ratis's per-follower log appender to a log with only one entry in flight.
 *
 * <p>Ratis relies on the next entry to recover from two losses: a signal that arrives just before the appender waits,
 * and an acknowledgement on a broken connection. Here the next entry waits for this one, so the shard would stall.
 */
final class PromptAppender extends GrpcLogAppender {
    private final StickySignal signal = new StickySignal();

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

    /** Ratis also calls this for every response and every commit, which give the appender nothing to do. */
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || shouldSendAppendEntries()) {
            signal.signal();
        }
    }

    /**
     * A heartbeat response acknowledges no entry, so the last entry is resent after a heartbeat if its commit is
     * pending.
     */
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
            // An entry that a snapshot has just replaced does not indicate damage.
            long first = getRaftLog().getStartIndex();
            if (isRunning() && first >= 0 && first <= getFollower().getNextIndex()) {
                ShardMachine.of(getServer()).guard().fail("its log cannot be read: " + RaftHost.describe(e));
            }
            throw e;
        }
    }

    /** Ratis assumes that a follower retains what it has acknowledged, and would not resend it. */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        boolean lacksEntries = requestFirstIndex < 0 || replyNextIndex < requestFirstIndex;
        if (lacksEntries && replyNextIndex <= getFollower().getMatchIndex()) {
            // This is the only way to lower the match index.
            getFollower().setSnapshotIndex(replyNextIndex - 1);
        }
        return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /** Verifies the snapshot before sending its last chunk, which makes the follower discard its own state. */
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

    /** A signal for one thread, which stays set until that thread waits. */
    static final class StickySignal extends AwaitForSignal {
        private final BlockingQueue<Boolean> given = new ArrayBlockingQueue<>(1);

        StickySignal() {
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

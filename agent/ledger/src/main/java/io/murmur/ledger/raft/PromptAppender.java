package io.murmur.ledger.raft;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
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
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(call, heartbeat);
        if (request != null && request.getEntriesCount() == 0 && !hasPendingDataRequests()) {
            long last = getRaftLog().getNextIndex() - 1;
            if (getFollower().getMatchIndex() < last && getRaftLog().getLastCommittedIndex() < last) {
                getFollower().computeNextIndex(next -> Math.min(next, last));
            }
        }
        return request;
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

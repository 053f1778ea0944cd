package io.murmur.ledger.raft;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Ratis's sender of entries to one follower, woken exactly when it has something to send.
 *
 * <p>Ratis drops a signal that comes just before the sender waits, and counts on the next entry to wake it. Here the next
 * entry waits for this one, so the shard would stand still until a heartbeat.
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

package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.sidecar.host.node.NettyHost.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Queues writes in order until the agent is ready for them. A writer is acknowledged only when its write is applied,
 * which gives backpressure without retries. The agent rejects a write that times out in the queue. Outcomes are
 * retained until {@link #removeFinished}, so that writers can read their own writes. Confined to the event loop.
 */
final class WriteQueue {
    /** Beyond this, writes bypass the queue, and an agent that is not ready rejects them. */
    private static final int CAPACITY = 1_024;

    private long waitNanosMax;
    private final Queue<Write<?>> queue = new ArrayDeque<>();
    private List<Finished<?>> finished = new ArrayList<>();

    WriteQueue(long waitNanosMax) {
        this.waitNanosMax = waitNanosMax;
    }

    /** Sets the queueing timeout. */
    void waitNanosMax(long nanos) {
        waitNanosMax = nanos;
    }

    private record Write<T>(Command<T> command, CompletableFuture<T> outcome, long sinceNanos) {
        Finished<T> apply(Agent agent, long nowNanos) {
            try {
                return new Finished<>(outcome, command.on(agent, nowNanos), null);
            } catch (RuntimeException e) {
                return new Finished<>(outcome, null, e);
            }
        }
    }

    /**
     * A write that the agent has applied or rejected, but whose writer has not been notified.
     *
     * @param outcome null if the write threw an exception
     */
    record Finished<T>(
            CompletableFuture<T> writer,
            @Nullable T outcome,
            @Nullable RuntimeException failure) {
        void complete() {
            if (failure == null) {
                writer.complete(outcome);
            } else {
                writer.completeExceptionally(failure);
            }
        }
    }

    /**
     * Removes and returns the finished writes. Notify their writers only after the view that contains them is
     * published.
     */
    List<Finished<?>> removeFinished() {
        if (finished.isEmpty()) {
            return List.of();
        }
        List<Finished<?>> taken = finished;
        finished = new ArrayList<>();
        return taken;
    }

    /** Applies a write immediately, or queues it behind earlier ones. */
    <T> void add(Agent agent, Command<T> command, CompletableFuture<T> outcome, long nowNanos) {
        Write<T> write = new Write<>(command, outcome, nowNanos);
        boolean waits = !queue.isEmpty() || !agent.ready();
        if (waits && queue.size() < CAPACITY) {
            queue.add(write);
        } else {
            finished.add(write.apply(agent, nowNanos));
        }
    }

    /** Applies queued writes while the agent is ready, and passes on those that have timed out. */
    void drain(Agent agent, long nowNanos) {
        while (!queue.isEmpty() && (agent.ready() || deadlineNanos() <= nowNanos)) {
            finished.add(queue.remove().apply(agent, nowNanos));
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Returns when the oldest queued write times out. */
    long deadlineNanos() {
        return queue.element().sinceNanos + waitNanosMax;
    }

    /** Fails all queued writes, because the agent has stopped. */
    void abandon() {
        while (!queue.isEmpty()) {
            queue.remove().outcome().completeExceptionally(NettyHost.notRunning());
        }
    }
}

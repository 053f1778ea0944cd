package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.flow.Lane;
import io.murmur.sidecar.host.node.NettyHost.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Queues writes until the agent is ready for them. Each {@link Lane} keeps its order, and the lane that has written the
 * least goes first. A writer is acknowledged only when its write is applied, which
 * gives backpressure without retries. The agent rejects a write that times out in the queue. Outcomes are
 * retained until {@link #removeFinished}, so that writers can read their own writes. Confined to the event loop.
 *
 * <p>Lanes get equal numbers of units, not of writes. A small write therefore overtakes larger ones, even if a noisy
 * application has many prefixes.
 */
final class WriteQueue {
    /** Beyond this, writes bypass the queue, and an agent that is not ready rejects them. */
    private static final int CAPACITY = 1_280;

    private long waitNanosMax;
    private final Map<Integer, Waiting> lanes = new LinkedHashMap<>();
    private int size;

    /**
     * The units that a lane would have written if all had been served evenly: the virtual time of fair queueing (Demers
     * et al. 1989). A lane that starts to wait gets no credit for the past.
     */
    private double position;

    private final AtomicBoolean hasWaited = new AtomicBoolean();
    private List<Finished<?>> finished = new ArrayList<>();

    WriteQueue(long waitNanosMax) {
        this.waitNanosMax = waitNanosMax;
    }

    /** Sets the queueing timeout. */
    void waitNanosMax(long nanos) {
        waitNanosMax = nanos;
    }

    /** The writes of one lane, and the position of the last one. */
    private static final class Waiting {
        final Queue<Write<?>> writes = new ArrayDeque<>();
        double last;
    }

    /** @param position its lane's units up to and including it, counted from when that began to wait */
    private record Write<T>(
            Command<T> command, CompletableFuture<T> outcome, int units, double position, long sinceNanos) {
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

    /** Applies a write of some units immediately, or queues it behind the earlier ones of its lane. */
    <T> void add(Agent agent, int lane, int units, Command<T> command, CompletableFuture<T> outcome, long nowNanos) {
        boolean waits = lanes.containsKey(lane) || !agent.ready(nowNanos, lane);
        hasWaited.compareAndSet(false, waits);
        if (waits && size < CAPACITY) {
            Waiting waiting = lanes.computeIfAbsent(lane, _ -> new Waiting());
            waiting.last = Math.max(waiting.last, position) + units;
            waiting.writes.add(new Write<>(command, outcome, units, waiting.last, nowNanos));
            size++;
        } else {
            finished.add(new Write<>(command, outcome, units, position, nowNanos).apply(agent, nowNanos));
        }
    }

    /** Applies the queued writes that the agent is ready for, and passes on those that have timed out. */
    void drain(Agent agent, long nowNanos) {
        for (int lane = next(agent, nowNanos); lane >= 0; lane = next(agent, nowNanos)) {
            Queue<Write<?>> writes = Objects.requireNonNull(lanes.get(lane)).writes;
            Write<?> write = writes.remove();
            position += (double) write.units / lanes.size();
            if (writes.isEmpty()) {
                lanes.remove(lane);
            }
            size--;
            finished.add(write.apply(agent, nowNanos));
        }
    }

    /** Returns the lane whose first write is next, or -1. */
    private int next(Agent agent, long nowNanos) {
        int next = -1;
        double lowest = Double.MAX_VALUE;
        for (Map.Entry<Integer, Waiting> lane : lanes.entrySet()) {
            Write<?> first = lane.getValue().writes.element();
            if (first.position < lowest
                    && (first.sinceNanos + waitNanosMax <= nowNanos || agent.ready(nowNanos, lane.getKey()))) {
                next = lane.getKey();
                lowest = first.position;
            }
        }
        return next;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns when the oldest queued write times out. */
    long deadlineNanos() {
        return waitNanosMax
                + lanes.values().stream()
                        .mapToLong(lane -> lane.writes.element().sinceNanos)
                        .min()
                        .orElseThrow();
    }

    /** Returns whether any write has had to wait since the last call. Thread-safe. */
    boolean takeHasWaited() {
        return hasWaited.getAndSet(false);
    }

    /** Fails all queued writes, because the agent has stopped. */
    void abandon() {
        for (Waiting lane : List.copyOf(lanes.values())) {
            lane.writes.forEach(write -> write.outcome.completeExceptionally(NettyHost.notRunning()));
        }
        lanes.clear();
        size = 0;
    }
}

package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.handover.Confirmations;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.host.store.StoreException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Connects the kernel's {@link Confirmations} to the store, and to waiting writers. Confined to the event loop. */
final class Saves {
    private static final String SLOW = "this agent's disk does not respond";

    private final Store store;
    private final Executor loop;
    private final Map<Long, CompletableFuture<Confirmed>> waiting = new HashMap<>();
    private final ArrayDeque<Confirmed> finished = new ArrayDeque<>();
    private long numbers;

    /** The token of the last save that the current inputs have requested, or 0. */
    private long requested;

    private String failure = SLOW;

    Saves(Store store, Executor loop) {
        this.store = store;
        this.loop = loop;
    }

    CompletableFuture<Confirmed> confirm(
            Agent agent, long nowNanos, List<Entry> entries, int copies, long withinNanos) {
        CompletableFuture<Confirmed> result = next();
        agent.confirmations(nowNanos).confirm(numbers, entries, copies, withinNanos);
        return result;
    }

    CompletableFuture<Confirmed> confirmAll(Agent agent, long nowNanos) {
        CompletableFuture<Confirmed> result = next();
        agent.confirmations(nowNanos).confirmAll(numbers);
        return result;
    }

    private CompletableFuture<Confirmed> next() {
        CompletableFuture<Confirmed> result = new CompletableFuture<>();
        waiting.put(++numbers, result);
        return result;
    }

    void request(long token) {
        requested = token;
    }

    void onConfirmed(Confirmed result) {
        finished.add(result);
    }

    /**
     * Starts the requested save, and notifies writers. The store reads the view, so that must be published first.
     *
     * @param kernel passes an input to the agent
     */
    void afterInput(Consumer<Consumer<Confirmations>> kernel) {
        long token = requested;
        if (token != 0) {
            requested = 0;
            var _ = store.saved()
                    .whenCompleteAsync(
                            (_, cause) -> {
                                failure = cause == null
                                        ? SLOW
                                        : "this agent's disk fails (" + StoreException.describe(cause) + ")";
                                kernel.accept(confirmations -> confirmations.onSaved(token, cause == null));
                            },
                            loop);
        }
        for (Confirmed result = finished.poll(); result != null; result = finished.poll()) {
            CompletableFuture<Confirmed> writer = waiting.remove(result.number());
            if (writer != null) {
                writer.complete(result);
            }
        }
    }

    /** Returns why the agent has not saved a write itself. */
    String failure() {
        return failure;
    }

    /** Fails all waits, because the agent has stopped. */
    void abandon() {
        List.copyOf(waiting.values()).forEach(writer -> writer.completeExceptionally(NettyHost.notRunning()));
        waiting.clear();
    }
}

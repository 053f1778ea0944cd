package io.murmur.sidecar.feature.call;

import io.murmur.crdt.MergingValues;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.call.Calls;
import io.murmur.sidecar.host.node.Node;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Passes commands to the kernel in order. Those that queue up share one input, and so one system call. Thread-safe. */
final class CallCommands {
    /** More than this waits for the next turn of the event loop, so that heartbeats do not. */
    private static final int BATCH_MAX = 64;

    private final Node node;
    private final Queue<Consumer<Calls>> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    CallCommands(Node node) {
        this.node = node;
    }

    void submit(Consumer<Calls> command) {
        queue.add(command);
        schedule();
    }

    /** Asks the kernel after the earlier commands, and blocks. Returns false if it does not respond within a second. */
    boolean ask(Predicate<Calls> question) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        submit(calls -> answer.complete(question.test(calls)));
        return answer.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }

    private void schedule() {
        if (!queue.isEmpty() && scheduled.compareAndSet(false, true)) {
            var _ = node.execute(this::runBatch); // fails only if the agent has stopped
        }
    }

    private boolean runBatch(Agent agent, long nowNanos) {
        try {
            if (!node.durability().waits() && node.view().indexed() != null) {
                var _ = MergingValues.of(agent).flush(agent, nowNanos); // a call announces only written additions
            }
            for (int i = 0; i < BATCH_MAX && !queue.isEmpty(); i++) {
                queue.remove().accept(agent.calls(nowNanos));
            }
            return agent.calls(nowNanos).flush();
        } finally {
            scheduled.set(false);
            schedule();
        }
    }
}

package io.murmur.sidecar.admin;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.node.Node;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The hashes of the agent's state, for supervisors. After thousands of writes, hashing takes longer than a supervisor waits. It
 * gets the last known hashes then.
 */
final class StateHashes {
    private static final long PATIENCE_MILLIS = 30;

    private final Node node;
    private @Nullable Known last;
    private @Nullable CompletableFuture<Known> next;

    /**
     * The hashes of one state, as text.
     *
     * @param whole of all that the agent shares with its group
     * @param swarm of what the whole swarm shares
     */
    record Known(String whole, String swarm) {
        static Known of(State state) {
            Hasher hasher = new Hasher();
            return new Known(
                    state.root(hasher).hex(), state.root(Scope.SWARM, hasher).hex());
        }
    }

    StateHashes(Node node) {
        this.node = node;
    }

    /** Returns the current hashes, or the last known ones if hashing takes long. Only the first call always waits. */
    Known soon() {
        CompletableFuture<Known> hashing = hashing();
        Known before = last();
        return before == null
                ? hashing.join()
                : hashing.copy()
                        .completeOnTimeout(before, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
    }

    private synchronized @Nullable Known last() {
        return last;
    }

    /** Starts to hash the current state, unless another state is being hashed. */
    private synchronized CompletableFuture<Known> hashing() {
        CompletableFuture<Known> current = next;
        if (current == null || current.isDone()) {
            CompletableFuture<Known> begun = new CompletableFuture<>();
            Thread.ofPlatform().daemon().name("murmur-roots").start(() -> hash(begun));
            next = begun;
            return begun;
        }
        return current;
    }

    private void hash(CompletableFuture<Known> begun) {
        try {
            Known known = Known.of(node.view().state());
            synchronized (this) {
                last = known;
            }
            begun.complete(known);
        } catch (RuntimeException | Error e) {
            begun.completeExceptionally(e);
        }
    }
}

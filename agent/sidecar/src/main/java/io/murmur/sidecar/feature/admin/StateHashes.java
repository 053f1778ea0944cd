package io.murmur.sidecar.feature.admin;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.Node;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state hashes for health probes. After thousands of writes, hashing can outlast a probe's timeout, so a
 * probe falls back to the last known hashes.
 */
final class StateHashes {
    private static final long TIMEOUT_MILLIS = 30;

    private final Node node;
    private @Nullable Roots last;
    private @Nullable CompletableFuture<Roots> next;

    /**
     * The hashes of one state, in hexadecimal.
     *
     * @param whole the root of everything that the agent shares with its group
     * @param swarm the root of what the whole swarm shares
     */
    record Roots(String whole, String swarm) {
        static Roots of(State state) {
            Hasher hasher = new Hasher();
            return new Roots(
                    state.root(hasher).hex(), state.root(Scope.SWARM, hasher).hex());
        }
    }

    StateHashes(Node node) {
        this.node = node;
    }

    /** Returns the current hashes, or the last known ones after a short timeout. The first call always waits. */
    Roots recent() {
        CompletableFuture<Roots> hashing = hashing();
        Roots before = last();
        return before == null
                ? hashing.join()
                : hashing.copy()
                        .completeOnTimeout(before, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
    }

    private synchronized @Nullable Roots last() {
        return last;
    }

    /** Starts hashing the current state, unless hashing is already in progress. */
    private synchronized CompletableFuture<Roots> hashing() {
        CompletableFuture<Roots> current = next;
        if (current == null || current.isDone()) {
            CompletableFuture<Roots> result = new CompletableFuture<>();
            Thread.ofPlatform().daemon().name("murmur-roots").start(() -> hash(result));
            next = result;
            return result;
        }
        return current;
    }

    private void hash(CompletableFuture<Roots> result) {
        try {
            Roots known = Roots.of(node.view().state());
            synchronized (this) {
                last = known;
            }
            result.complete(known);
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }
}

package io.murmur.sidecar.node;

import io.murmur.config.Config;
import io.murmur.config.Config.Sync;
import io.murmur.config.Config.WhenFailed;
import io.murmur.protocol.agent.JointOutcome;
import io.murmur.protocol.agent.Outcome;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the configured promise to writers: when a write is on the agent's disk, and whether writes are refused while the disk
 * fails.
 */
final class Durability {
    /** Less than the time after which a writer gives up on the agent, so that it learns that the disk is the reason. */
    private static final long PATIENCE_SECONDS = 4;

    private final Config.Store promised;
    private final Store store;
    private final Troubles troubles;

    Durability(Config.Store promised, Store store, Troubles troubles) {
        this.promised = promised;
        this.store = store;
        this.troubles = troubles;
    }

    /** Returns why no write is accepted now, or null if writes are accepted. */
    @Nullable
    Unsaved objection() {
        String reason = troubles.reason(Trouble.STORE);
boolean fails = promised.whenFailed() == WhenFailed.REFUSE && !reason.isEmpty();
        return fails ? new Unsaved("The write was not made. " + reason) : null;
    }

    /** Returns the outcome of a write, after the write is on the disk if that was promised. */
    <T> CompletableFuture<T> kept(T outcome) {
        boolean written = outcome instanceof Outcome.Written || outcome instanceof JointOutcome.Written;
        if (promised.sync() != Sync.ALWAYS || !written) {
            return CompletableFuture.completedFuture(outcome);
        }
        return saved().handle((saved, failure) -> {
            if (failure != null) {
                throw new CompletionException(new Unsaved(
                        "The agent holds the write, but it is not on its disk yet: " + StoreException.why(failure)));
            }
            return outcome;
        });
    }

    /**
     * Asks the agent for something that depends on the disk, and once more if the disk was only late.
     *
     * @param isLate whether an answer says that
     */
    <T> CompletableFuture<T> retried(Supplier<CompletableFuture<T>> asking, Predicate<T> isLate) {
        return asking.get().thenCompose(answer -> {
            CompletableFuture<T> first = CompletableFuture.completedFuture(answer);
            return isLate.test(answer)
                    ? saved().handle((saved, failure) -> failure == null)
                            .thenCompose(isSaved -> isSaved ? asking.get() : first)
                    : first;
        });
    }

    private CompletableFuture<Void> saved() {
        return store.saved().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
}

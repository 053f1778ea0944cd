package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.Config.Sync;
import io.murmur.config.Config.WhenFailed;
import io.murmur.crdt.ChangeOutcome;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.Outcome;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the configured durability: whether a write is synced before it is acknowledged, and whether writes are
 * rejected while the disk fails.
 */
public final class Durability {
    /** Shorter than a client's timeout, so that the client learns that the disk is the cause. */
    private static final long TIMEOUT_SECONDS = 4;

    private final Config.Store settings;
    private final Store store;
    private final Troubles troubles;

    Durability(Config.Store settings, Store store, Troubles troubles) {
        this.settings = settings;
        this.store = store;
        this.troubles = troubles;
    }

    /** Returns the reason for rejecting writes, or null if they are accepted. */
    public @Nullable NotPersistedException rejection() {
        String reason = troubles.reason(Trouble.STORE);
        boolean fails = settings.whenFailed() == WhenFailed.REFUSE && !reason.isEmpty();
        return fails ? new NotPersistedException("The write was rejected. " + reason) : null;
    }

    /** Completes with a write's outcome, after a sync if the configuration requires one. */
    <T> CompletableFuture<T> acknowledge(T outcome) {
        boolean written = outcome instanceof Outcome.Written
                || outcome instanceof BatchOutcome.Written
                || outcome instanceof ChangeOutcome.Written
                || outcome instanceof ChangeOutcome.Unchanged; // the part that it relies on may not be on disk yet
        return written ? synced(outcome) : CompletableFuture.completedFuture(outcome);
    }

    /** Completes with an outcome once everything written so far is as durable as the configuration requires. */
    public <T> CompletableFuture<T> synced(T outcome) {
        if (settings.sync() != Sync.ALWAYS) {
            return CompletableFuture.completedFuture(outcome);
        }
        return saved().handle((saved, failure) -> {
            if (failure != null) {
                throw new CompletionException(new NotPersistedException(
                        "The write was applied, but is not on disk yet: " + StoreException.describe(failure)));
            }
            return outcome;
        });
    }

    /**
     * Runs an operation that depends on the disk, and retries it once after a sync if the disk was merely slow.
     *
     * @param isLate whether a result means that the disk was too slow
     */
    <T> CompletableFuture<T> withRetry(Supplier<CompletableFuture<T>> operation, Predicate<T> isLate) {
        return operation.get().thenCompose(result -> {
            CompletableFuture<T> first = CompletableFuture.completedFuture(result);
            return isLate.test(result)
                    ? saved().handle((saved, failure) -> failure == null)
                            .thenCompose(isSaved -> isSaved ? operation.get() : first)
                    : first;
        });
    }

    private CompletableFuture<Void> saved() {
        return store.saved().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}

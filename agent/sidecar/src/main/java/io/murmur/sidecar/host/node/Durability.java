package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.Config.Sync;
import io.murmur.config.Config.WhenFailed;
import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.part.Part;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.handover.Confirmations;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes writers wait for the save that {@code store.sync} demands, and rejects them as {@code store.whenFailed} does.
 * The kernel's {@link Confirmations} decides when a write is saved.
 */
public final class Durability {
    /** A write gets another second for this many bytes, which a peer may have to fetch over a slow link. */
    private static final long BYTES_PER_SECOND = 100_000;

    private final Config config;
    private final Store store;
    private final Troubles troubles;
    private final Saves saves;

    Durability(Config config, Store store, Troubles troubles, Saves saves) {
        this.config = config;
        this.store = store;
        this.troubles = troubles;
        this.saves = saves;
    }

    /** Returns the longest time for which a write of this many bytes waits for its save. */
    public static Duration timeout(long bytes) {
        return Duration.ofNanos(Confirmations.TIMEOUT_NANOS).plusSeconds(bytes / BYTES_PER_SECOND);
    }

    /** Returns the reason for rejecting writes, or null if they are accepted. */
    public @Nullable NotPersistedException rejection() {
        String reason = troubles.reason(Trouble.STORE);
        boolean fails = config.store().whenFailed() == WhenFailed.REFUSE && !reason.isEmpty();
        return fails ? new NotPersistedException("The write was rejected. " + reason) : null;
    }

    /** Returns whether writes wait for a save. A lasting agent without a data directory has nothing to wait for. */
    public boolean waits() {
        return config.store().sync() == Sync.ALWAYS
                && (config.ephemeral() || !config.store().dataDir().isEmpty());
    }

    /**
     * Runs a write on the event loop, and completes with its outcome once that may be acknowledged. One that changes
     * nothing may be the retry of an unsaved one, so it waits for all earlier writes.
     */
    <T> CompletableFuture<T> write(BiFunction<Agent, Long, T> command, Agent agent, long nowNanos) {
        T outcome;
        try {
            outcome = command.apply(agent, nowNanos);
        } catch (Condition.Unmet unmet) {
            return acknowledgeAll(agent, nowNanos).thenCompose(_ -> CompletableFuture.failedFuture(unmet));
        }
        if (outcome instanceof ChangeOutcome.Absent
                || (outcome instanceof ChangeOutcome.Written change
                        && change.entries().isEmpty())) {
            return acknowledgeAll(agent, nowNanos).thenApply(_ -> outcome);
        }
        List<Entry> entries = switch (outcome) {
            case Outcome.Written(Entry entry) -> List.of(entry);
            case BatchOutcome.Written(List<Entry> written) -> written;
            case ChangeOutcome.Written(List<Entry> written) -> written;
            case ChangeOutcome.Unchanged(Part current) -> List.of(current.entry()); // it may not be saved yet
            case null, default -> List.of();
        };
        if (entries.isEmpty() || !waits()) {
            return CompletableFuture.completedFuture(outcome);
        }
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.kind() == Kind.REFERENCE ? entry.referenceBytes() : entry.knownLength(); // forces no seal
        }
        return saves.confirm(agent, nowNanos, entries, 1, timeout(bytes).toNanos())
                .thenApply(result -> requireSaved(result, outcome));
    }

    /** Completes once all writes so far may be acknowledged. Runs on the event loop. */
    CompletableFuture<Boolean> acknowledgeAll(Agent agent, long nowNanos) {
        return waits()
                ? saves.confirmAll(agent, nowNanos).thenApply(result -> requireSaved(result, true))
                : CompletableFuture.completedFuture(true);
    }

    private <T> T requireSaved(Confirmed result, T outcome) {
        if (result.obstacle() == Obstacle.NONE) {
            return outcome;
        }
        String peers = switch (result.obstacle()) {
            case NONE, PEERS_LEFT -> "no lasting peer can take it";
            case UNREACHABLE -> "no lasting peer responds";
            case FULL -> "the lasting peers have no room, or cannot save";
            case DEADLINE -> "the transfer to a lasting peer has not finished";
        };
        String disk = config.ephemeral() ? "" : saves.failure() + ", and ";
        throw new NotPersistedException(disk + peers + ". The write may still take effect");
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
                    ? store.saved()
                            .orTimeout(Confirmations.TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
                            .handle((saved, failure) -> failure == null)
                            .thenCompose(isSaved -> isSaved ? operation.get() : first)
                    : first;
        });
    }
}

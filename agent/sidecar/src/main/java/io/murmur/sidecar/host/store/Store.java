package io.murmur.sidecar.host.store;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.protocol.host.RecordStore;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Persists an agent's data across runs. Thread-safe. Only {@link #close} may block for long on a slow disk. */
public interface Store extends AutoCloseable {
    /** Returns the agent's key pair, which was generated on its first run. */
    OwnerKey owner();

    /** Returns the state saved by previous runs. */
    RestoredState restored();

    /** Returns the store of large values. */
    ContentStore contents();

    /** Returns the values that the agent discarded after an absence. */
    DiscardedStore discarded();

    /** Returns the store of the agent's group and election state. */
    ElectionStore elections();

    /** Returns the store of the agent's voting state. */
    RecordStore decisions();

    /**
     * Saves the incarnation unless a higher one is saved. Later runs start with a higher one, provided this save
     * succeeds.
     */
    void saveIncarnation(long incarnation);

    /**
     * Sets the source of the state to save.
     *
     * @param agent supplies the agent's current state; may be called on any thread
     */
    void track(Supplier<SavedState> agent);

    /** Sets the listener for changes to the store's own data, which the next save includes. It must not block. */
    void onChange(Runnable listener);

    /** Returns whether further saves would do nothing until the data changes. */
    boolean isAtRest();

    /** Requests an asynchronous save, which is free if nothing has changed. */
    void save();

    /**
     * Saves and syncs the current state, batched with concurrent requests.
     *
     * @return completes when the data is durable. Fails with a {@link java.io.IOException} if the disk fails; the data
     *     is then saved once the disk recovers
     */
    CompletableFuture<Void> saved();

    /** Returns whether the last save has failed, or the current one hangs. */
    default boolean isFailing() {
        return false;
    }

    /** Saves one last time and closes the store. */
    @Override
    void close();

    /** Closes the store as a crash would, losing unsaved data. */
    void abandon();
}

package io.murmur.sidecar.store;

import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.sidecar.security.OwnerKey;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps an agent's data from one run to the next. For any thread. Only callers of {@link #close} may have to wait long for a
 * slow disk.
 */
public interface Store extends AutoCloseable {
    /** Returns the agent's key pair, which was made in its first run. */
    OwnerKey owner();

    /** Returns what was saved of earlier runs. */
    RestoredState restored();

    /** Returns the store of long values. */
    ContentStore contents();

    /** Returns the store for the agent's group and its elections. */
    ElectionStore keeper();

    /** Returns the store for the decisions that the agent takes part in. */
    DecisionStore decisions();

    /** Saves the incarnation, unless a higher one is saved. Later runs begin with a higher one, unless the disk fails now. */
    void incarnation(long incarnation);

    /**
     * Starts to save what the agent holds.
     *
     * @param agent returns what the agent holds now; called on any thread
     */
    void follow(Supplier<SavedState> agent);

    /** Saves soon. If nothing has changed, this costs nothing. */
    void save();

    /**
     * Saves what the agent holds now, together with other callers' requests.
     *
     * @return completes when the data would survive a crash of the machine. Fails with a {@link java.io.IOException} with the
     *     reason if the disk does not take it; the data is then saved as soon as the disk works again
     */
    CompletableFuture<Void> saved();

    /** Saves for the last time, and closes the store. */
    @Override
    void close();

    /** Closes the store as a crash would. Data that has not been saved is lost. */
    void abandon();
}

package io.murmur.sidecar.host.store;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An in-memory store. Every run is a new agent with a new identity. */
public final class EphemeralStore implements Store {
    private final ContentStore contents;
    private final DiscardedStore discarded;
    private final OwnerKey owner;
    private final ElectionStore elections =
            new StoredElections(new HashMap<>(), new HashMap<>(), _ -> true, () -> {}, this);
    private final StoredDecisions decisions = StoredDecisions.ephemeral();

    /**
     * Creates an empty store with a new key pair.
     *
     * @param contentBytesMax the maximum total size of large values
     */
    public EphemeralStore(long contentBytesMax) {
        this(contentBytesMax, OwnerKey.generate(new SecureRandom(), new Hasher()));
    }

    /** Creates an empty store for a key pair that no earlier run has used. */
    public EphemeralStore(long contentBytesMax, OwnerKey owner) {
        this.owner = owner;
        contents = new ContentStore(contentBytesMax, () -> {});
        discarded = new DiscardedStore(contents, () -> {});
    }

    @Override
    public ContentStore contents() {
        return contents;
    }

    @Override
    public DiscardedStore discarded() {
        return discarded;
    }

    @Override
    public OwnerKey owner() {
        return owner;
    }

    @Override
    public ElectionStore elections() {
        return elections;
    }

    @Override
    public RecordStore decisions() {
        return decisions;
    }

    @Override
    public RestoredState restored() {
        return RestoredState.NOTHING;
    }

    @Override
    public void saveIncarnation(long incarnation) {}

    @Override
    public void track(Supplier<SavedState> agent) {}

    @Override
    public void onChange(Runnable listener) {}

    @Override
    public boolean isAtRest() {
        return true;
    }

    @Override
    public void save() {}

    @Override
    public CompletableFuture<Void> saved() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {}

    @Override
    public void abandon() {}
}

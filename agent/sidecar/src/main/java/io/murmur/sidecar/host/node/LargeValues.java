package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.ContentStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads large values, which are not gossiped with their keys. A value is stored before the entry that refers
 * to it is written, and fetched on a read if the agent lacks it. When space runs out, unreferenced values are swept.
 */
final class LargeValues {
    private static final Executor RETRIES = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private final ContentStore contents;
    private final ContentRequests requests;
    private final Supplier<View> view;

    LargeValues(ContentStore contents, ContentRequests requests, Supplier<View> view) {
        this.contents = contents;
        this.requests = requests;
        this.view = view;
    }

    /**
     * Stores a value, then writes the entry that refers to it.
     *
     * @param replaced supplies the key's visible entry, if any
     * @param writeEntry writes the entry, given the value's hash
     */
    CompletableFuture<Outcome> write(
            byte[] value, Supplier<@Nullable Entry> replaced, Function<Hash, CompletableFuture<Outcome>> writeEntry) {
        Hash content = new Hasher().value(value, 0, value.length);
        Bytes bytes = Bytes.copyOf(value, 0, value.length);
        contents.claim(content);
        if (!contents.put(content, bytes)) {
            sweep();
            if (!contents.put(content, bytes, freedBy(replaced.get()))) {
                contents.release(content);
                return CompletableFuture.completedFuture(new Outcome.Rejected(WriteRejection.FULL));
            }
        }
        return writeEntry.apply(content).whenComplete((outcome, failure) -> contents.release(content));
    }

    /**
     * Completes with a value, or with null if no agent supplies it. The value need not fit in the store.
     *
     * @param startFetch starts a fetch from other agents; completes with false if it cannot
     */
    CompletableFuture<@Nullable Bytes> read(Hash content, Supplier<CompletableFuture<Boolean>> startFetch) {
        Bytes stored = contents.get(content);
        if (stored != null) {
            return CompletableFuture.completedFuture(stored);
        }
        CompletableFuture<@Nullable Bytes> delivered = requests.await(content);
        fetch(content, startFetch, delivered);
        return delivered.copy();
    }

    /** Starts a fetch, and waits for its turn if too many are in flight. */
    private void fetch(Hash content, Supplier<CompletableFuture<Boolean>> start, CompletableFuture<?> delivered) {
        var _ = start.get().whenComplete((started, failure) -> {
            Bytes stored = contents.get(content);
            if (failure != null) {
                delivered.completeExceptionally(failure);
            } else if (stored != null || (!started && !view.get().hasPeers())) {
                requests.complete(content, stored);
            } else if (!started && !delivered.isDone()) {
                RETRIES.execute(() -> fetch(content, start, delivered));
            }
        });
    }

    /** Removes the values that no visible entry refers to. An owner that returns serves its own again. */
    void sweep() {
        contents.sweep(this::references);
    }

    /** Returns the bytes that replacing an entry frees. A value that another key shares stays. */
    private long freedBy(@Nullable Entry old) {
        if (old == null || old.kind() != Kind.REFERENCE) {
            return 0;
        }
        boolean shared = references()
                .anyMatch(entry -> entry.reference().equals(old.reference())
                        && !entry.key().equals(old.key()));
        return shared ? 0 : old.referenceBytes();
    }

    private Stream<Entry> references() {
        View now = view.get();
        return Stream.of(now.state(), now.home())
                .flatMap(state -> StreamSupport.stream(state.trie().spliterator(), false))
                .filter(entry -> entry.kind() == Kind.REFERENCE && now.isVisible(entry));
    }
}

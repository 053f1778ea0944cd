package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.ContentStore;
import io.murmur.sidecar.host.write.Condition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads large values, which are not gossiped with their keys. A value is stored before the entry that refers
 * to it is written, and fetched on a read if the agent lacks it. When space runs out, unreferenced values are swept.
 */
final class LargeValues {
    private static final Executor RETRIES = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    /** Leaves the write itself time within a client's timeout. The transfer goes on, so a retry waits for less. */
    private static final long UPLOAD_NANOS = 4_000_000_000L;

    private static final long PAUSE_NANOS_MIN = 1_000_000;
    private static final long PAUSE_NANOS_MAX = 50_000_000;

    private final ContentStore contents;
    private final ContentRequests requests;
    private final Node node;

    LargeValues(ContentStore contents, ContentRequests requests, Node node) {
        this.contents = contents;
        this.requests = requests;
        this.node = node;
    }

    /** Stores a value, blocks until a peer has it if that is needed, and then writes the entry that refers to it. */
    CompletableFuture<Outcome> write(byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition) {
        Hash content = new Hasher().value(value, 0, value.length);
        EntryDraft.LargeValue reference = new EntryDraft.LargeValue(content, value.length);
        EntryDraft draft = new EntryDraft(Bytes.of(key), reference, scope, lifetime);
        contents.claim(content);
        CompletableFuture<Outcome> outcome;
        try {
            if (!store(content, Bytes.copyOf(value, 0, value.length), draft)) {
                outcome = CompletableFuture.completedFuture(new Outcome.Rejected(WriteRejection.FULL));
            } else if (!upload(key, scope, reference, condition)) {
                outcome = CompletableFuture.completedFuture(new Outcome.Rejected(WriteRejection.BUSY));
            } else {
                outcome = node.writes().write(draft, condition);
            }
        } catch (CompletionException e) {
            outcome = CompletableFuture.failedFuture(e);
        }
        return outcome.whenComplete((_, _) -> contents.release(content));
    }

    private boolean store(Hash content, Bytes value, EntryDraft draft) {
        if (contents.put(content, value)) {
            return true;
        }
        node.sweep().join();
        Hash position = draft.scope().position(draft.key().toArray(), new Hasher());
        return contents.put(content, value, freedBy(node.view().find(draft.scope(), position)));
    }

    private boolean upload(byte[] key, Scope scope, EntryDraft.LargeValue value, Condition condition) {
        BiFunction<Agent, Long, Boolean> poll = (agent, now) -> {
            condition.check(agent, key, scope, Condition.Unmet.ALONE);
            return agent.upload(now, key, scope, value);
        };
        long startNanos = System.nanoTime();
        while (!node.execute(poll).join()) {
            long waitedNanos = System.nanoTime() - startNanos;
            if (waitedNanos >= UPLOAD_NANOS || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(Math.clamp(waitedNanos / 4, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
        }
        return true;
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
            } else if (stored != null || (!started && !node.view().hasPeers())) {
                requests.complete(content, stored);
            } else if (!started && !delivered.isDone()) {
                RETRIES.execute(() -> fetch(content, start, delivered));
            }
        });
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
        View now = node.view();
        return Stream.of(now.state(), now.home())
                .flatMap(state -> Scan.of(state.trie()))
                .filter(entry -> entry.kind() == Kind.REFERENCE && now.isVisible(entry));
    }
}

package io.murmur.sidecar.host.publish;

import io.murmur.config.Config;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.security.LruMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles this agent's entries with their desired values. Each feature has its own publisher for its own names.
 * Thread-safe; no method blocks.
 *
 * <p>A returned future completes with the outcome of the write, or with null if no write was needed.
 */
public final class Publisher {
    private static final Desired ABSENT = new Desired(null, Lifetime.FOREVER);
    private static final int POSITIONS_MAX = 1_024;

    private final Node node;
    private final Scope scope;
    private final Map<String, Slot> slots = new HashMap<>();
    /** Every tick looks up the same few names. */
    private final Map<String, Hash> positions = new LruMap<>(POSITIONS_MAX);

    /** @param value null if the entry should not exist */
    private record Desired(@Nullable Bytes value, Lifetime lifetime) {}

    /**
     * The desired state of an entry, and the latest attempt to write it.
     *
     * @param startedNanos when that attempt started, in monotonic time, which a step of the wall clock does not affect
     */
    private record Slot(Desired desired, CompletableFuture<@Nullable Outcome> write, long startedNanos) {
        /** Returns whether the finished attempt succeeded less than half of a TTL ago. */
        boolean isRecent(long nowNanos) {
            return !write.isCompletedExceptionally()
                    && !(write.join() instanceof Outcome.Rejected)
                    && TimeUnit.NANOSECONDS.toMillis(nowNanos - startedNanos) <= desired.lifetime.millis() / 2;
        }
    }

    /** Creates a publisher of swarm-scoped entries. */
    public Publisher(Node node) {
        this(node, Scope.SWARM);
    }

    public Publisher(Node node, Scope scope) {
        this.node = node;
        this.scope = scope;
    }

    /**
     * Returns the lifetime of an entry that must not outlive its agent. In a flat swarm it expires when the agent dies. In
     * a tree only the agent's own group sees that, so the entry has a TTL instead.
     */
    public static Lifetime ephemeral(Config config, Duration treeTtl) {
        return config.hierarchical() ? new Lifetime(treeTtl.toMillis(), false) : new Lifetime(0, true);
    }

    /** Sets the desired value of an entry. Writes only if the entry differs, or if half of its TTL has passed. */
    public synchronized CompletableFuture<@Nullable Outcome> publish(String name, Bytes value, Lifetime lifetime) {
        return update(name, new Desired(value, lifetime), false);
    }

    /** Like {@link #publish}, but gives an unchanged entry a new version too, unless that write is already in flight. */
    public synchronized CompletableFuture<@Nullable Outcome> republish(String name, Bytes value, Lifetime lifetime) {
        return update(name, new Desired(value, lifetime), true);
    }

    /** Deletes an entry if it exists, including one that an earlier run of the agent published. */
    public synchronized CompletableFuture<@Nullable Outcome> withdraw(String name) {
        return update(name, ABSENT, false);
    }

    /** Retries rejected writes, restores entries that were changed or deleted, and renews those past half of their TTL. */
    public synchronized void reconcile() {
        Map.copyOf(slots).forEach((name, slot) -> {
            var _ = update(name, slot.desired, false);
        });
    }

    /** Gives up to {@code limit} published entries whose names start with {@code prefix} a new version. */
    public synchronized void renew(String prefix, int limit) {
        Map.copyOf(slots).entrySet().stream()
                .filter(slot -> slot.getKey().startsWith(prefix))
                .filter(slot -> slot.getValue().desired.value != null
                        && slot.getValue().write.isDone())
                .limit(limit)
                .forEach(slot -> {
                    var _ = update(slot.getKey(), slot.getValue().desired, true);
                });
    }

    /** Writes an entry without making it a desired value: it is neither retried nor renewed. */
    public CompletableFuture<Outcome> writeOnce(String name, Bytes value, Lifetime lifetime) {
        EntryDraft draft = new EntryDraft(Bytes.of(key(name)), new EntryDraft.Value(value), scope, lifetime);
        return node.writes().write(draft, Condition.NONE);
    }

    /** Returns this agent's entry with a name, or null if it is absent or has expired. */
    public synchronized @Nullable Entry current(String name) {
        return node.view().find(scope, positions.computeIfAbsent(name, _ -> scope.position(key(name), new Hasher())));
    }

    private CompletableFuture<@Nullable Outcome> update(String name, Desired desired, boolean force) {
        Slot last = slots.get(name);
        if (last != null && !last.write.isDone()) {
            // The view does not show the write in flight, so compare with that write instead.
            return last.desired.equals(desired) ? last.write : write(name, desired);
        }
        if (force || !isCurrent(name, desired, last)) {
            return write(name, desired);
        }
        CompletableFuture<@Nullable Outcome> unchanged = CompletableFuture.completedFuture(null);
        if (desired.value == null) {
            slots.remove(name);
        } else {
            slots.put(name, new Slot(desired, unchanged, last == null ? 0 : last.startedNanos));
        }
        return unchanged;
    }

    /** An entry with a TTL from an earlier run has an unknown age, so it is not current. */
    private boolean isCurrent(String name, Desired desired, @Nullable Slot last) {
        Entry entry = current(name);
        if (entry == null || desired.value == null) {
            return entry == null && desired.value == null;
        }
        ExpiryIndex ends = node.view().ends();
        boolean hasTtl = desired.lifetime.millis() > 0;
        return Bytes.of(entry.value()).equals(desired.value)
                && ends.expiresWithOwner(entry) == desired.lifetime.withOwner()
                && (hasTtl ? last != null && last.isRecent(node.nowNanos()) : ends.expiryMillis(entry) == 0);
    }

    private CompletableFuture<@Nullable Outcome> write(String name, Desired desired) {
        CompletableFuture<Outcome> write = desired.value == null
                ? node.writes().delete(key(name), scope, Condition.NONE)
                : writeOnce(name, desired.value, desired.lifetime);
        Slot slot = new Slot(desired, write.<@Nullable Outcome>thenApply(outcome -> outcome), node.nowNanos());
        slots.put(name, slot);
        return slot.write;
    }

    private byte[] key(String name) {
        return OwnedName.of(List.of(node.writer()), name.getBytes(StandardCharsets.UTF_8))
                .key();
    }
}

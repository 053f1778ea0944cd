package io.murmur.sidecar.service;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entries that an agent writes about itself as they should be. A write that was refused is made at the next look. For
 * any thread.
 */
final class OwnEntries {
    private final Node node;
    private final Map<String, Wish> wishes = new HashMap<>();

    OwnEntries(Node node) {
        this.node = node;
    }

    /** What an entry should say, and the write that is under way. */
    private record Wish(@Nullable Bytes value, CompletableFuture<?> writing) {}

    /**
     * Has an entry say something.
     *
     * @param value null if there should be none
     * @return the outcome of the write; null if the entry says this already
     */
    synchronized CompletableFuture<@Nullable Outcome> say(String name, @Nullable Bytes value) {
        byte[] key = Catalogue.key(node.writer(), name);
        Entry held = node.view().find(Scope.SWARM, Scope.SWARM.place(key, new Hasher()));
        Wish before = wishes.get(name);
        boolean quiet = before == null || before.writing.isDone();
        boolean said = held == null
                ? value == null
                : value != null
                        && Bytes.of(held.value()).equals(value)
                        && !OwnLifetime.needsRenewal(node, held, lifetime(name));
        if (quiet && said) {
            keep(name, value, CompletableFuture.completedFuture(null));
            return CompletableFuture.completedFuture(null);
        }
        return write(name, key, value);
    }

    private CompletableFuture<@Nullable Outcome> write(String name, byte[] key, @Nullable Bytes value) {
        CompletableFuture<Outcome> writing = value == null
                ? node.delete(key, Scope.SWARM, Condition.NONE, Creation.UNTRACED)
                : node.write(
                        new EntryDraft(Bytes.of(key), new EntryDraft.Value(value), Scope.SWARM, lifetime(name)),
                        Condition.NONE,
                        Creation.UNTRACED);
        keep(name, value, writing);
        return writing.<@Nullable Outcome>thenApply(outcome -> outcome);
    }

    private Lifetime lifetime(String name) {
        return name.startsWith(Catalogue.SERVICE)
                ? OwnLifetime.ofService(node.config())
                : OwnLifetime.ofFact(node.config());
    }

    private void keep(String name, @Nullable Bytes value, CompletableFuture<?> writing) {
        if (value == null && writing.isDone()) {
            wishes.remove(name);
        } else {
            wishes.put(name, new Wish(value, writing));
        }
    }

    /** Writes all entries again, so that they are newer than what others have said of this agent. */
    synchronized void renew() {
        Map.copyOf(wishes).forEach((name, wish) -> {
            if (wish.value != null && wish.writing.isDone()) {
                var _ = write(name, Catalogue.key(node.writer(), name), wish.value);
            }
        });
    }

    /** Writes one service again, as a sign of life. */
    synchronized void renewOneService() {
        wishes.entrySet().stream()
                .filter(wish -> wish.getKey().startsWith(Catalogue.SERVICE)
                        && wish.getValue().value != null
                        && wish.getValue().writing.isDone())
                .findAny()
                .ifPresent(wish -> {
                    var _ = write(wish.getKey(), Catalogue.key(node.writer(), wish.getKey()), wish.getValue().value);
                });
    }

    /** Writes again what was refused, was deleted by mistake, or is about to end. */
    synchronized void look() {
        Map.copyOf(wishes).forEach((name, wish) -> {
            if (wish.writing.isDone()) {
                var _ = say(name, wish.value);
            }
        });
    }
}

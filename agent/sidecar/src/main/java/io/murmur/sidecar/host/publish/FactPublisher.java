package io.murmur.sidecar.host.publish;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.Node;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Publishes this agent's facts, which {@link FactNames} lists. In a tree they have scope {@code group} and no expiry. In a
 * flat swarm they have scope {@code swarm}, where all releases look for them. Thread-safe; futures are those of a
 * {@link Publisher}.
 */
public final class FactPublisher {
    private static final Lifetime WITH_OWNER = new Lifetime(0, true);

    /** The keys of a dead agent stay visible, but those of replaced ones must not accumulate. */
    private static final Lifetime WEEK = new Lifetime(Duration.ofDays(7).toMillis(), false);

    private final boolean hierarchical;
    private final boolean returns;
    private final Publisher publisher;
    /** For the other scope, which may have entries from another topology or release. */
    private final Publisher other;

    public FactPublisher(Node node) {
        this.hierarchical = node.config().hierarchical();
        this.returns = !node.config().ephemeral();
        this.publisher = new Publisher(node, hierarchical ? Scope.GROUP : Scope.SWARM);
        this.other = new Publisher(node, hierarchical ? Scope.SWARM : Scope.GROUP);
    }

    /** Sets a fact. Writes only if it differs. */
    public CompletableFuture<@Nullable Outcome> publish(String name, Bytes value) {
        if (hierarchical) {
            return publisher.publish(name, value, Lifetime.FOREVER);
        }
        var written = publisher.publish(name, value, returns && name.equals(FactNames.KEYS) ? WEEK : WITH_OWNER);
        var _ = other.withdraw(name);
        return written;
    }

    /** Deletes a fact in both scopes, so that no restart can restore it. */
    public CompletableFuture<@Nullable Outcome> withdraw(String name) {
        return publisher
                .withdraw(name)
                .<@Nullable Outcome, @Nullable Outcome>thenCombine(
                        other.withdraw(name),
                        (first, second) -> first == null || second instanceof Outcome.Rejected ? second : first);
    }

    /** Retries rejected writes, and restores facts that were changed or deleted. */
    public void reconcile() {
        publisher.reconcile();
        other.reconcile();
    }

    /** Returns this agent's entry for a fact, which an earlier run may have written, or null. */
    public @Nullable Entry current(String name) {
        Entry entry = publisher.current(name);
        return entry == null ? other.current(name) : entry;
    }
}

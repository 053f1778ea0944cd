package io.murmur.sidecar.feature.application;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the keys of applications that have ended. Their expiry records mark them, so those of an earlier run are
 * found too, whether the store or gossip brings them back. Thread-safe.
 */
public final class ApplicationKeys implements Feature {
    private final Node node;
    private final Applications applications;
    /** The application that last wrote each key, by trie position. */
    private final Map<Hash, String> writers = new HashMap<>();
    /** The number of writes and deletions in flight for each key. */
    private final Map<Hash, Integer> pending = new HashMap<>();

    /** The expiries when the last sweep left nothing to do. */
    private @Nullable ExpiryIndex swept;

    public ApplicationKeys(Node node, Applications applications) {
        this.node = node;
        this.applications = applications;
        applications.onEnd(this::sweep);
    }

    /** Starts a write of a key, for an application or, if that is null, for none. */
    public CompletableFuture<Outcome> write(
            @Nullable String application, byte[] key, Scope scope, Applications.Write<CompletableFuture<Outcome>> write)
            throws ApiException {
        if (application == null) {
            return write.run();
        }
        applications.requireOpen(application);
        Hash position = scope.position(key, new Hasher());
        begin(position);
        try {
            return write.run()
                    .whenComplete((outcome, failure) ->
                            finish(position, outcome instanceof Outcome.Written ? application : null));
        } catch (ApiException | RuntimeException e) {
            finish(position, null);
            throw e;
        }
    }

    private synchronized void begin(Hash position) {
        pending.merge(position, 1, Integer::sum);
    }

    private synchronized void finish(Hash position, @Nullable String writer) {
        pending.computeIfPresent(position, (_, count) -> count == 1 ? null : count - 1);
        if (writer != null) {
            writers.put(position, writer);
        }
        swept = null;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // expiries are immutable
    public synchronized void tick() {
        if (swept != node.view().ends()) {
            sweep();
        }
    }

    private synchronized void sweep() {
        View view = node.view();
        Set<Hash> positions = view.ends().ofApplications(node.self().id());
        writers.keySet().retainAll(positions);
        positions.removeIf(position -> applications.isOpen(writers.get(position)));
        swept = positions.isEmpty() ? view.ends() : null;
        for (Hash position : positions) {
            Entry entry = view.state().get(position);
            if (entry != null
                    && entry.owner() == node.self().id()
                    && view.ends().endsWithApplication(entry)
                    && !pending.containsKey(position)) {
                begin(position);
                var _ = node.writes()
                        .delete(entry.keyBytes(), entry.scope(), entry::equals)
                        .whenComplete((_, _) -> finish(position, null));
            }
        }
    }
}

package io.murmur.sidecar.feature.admission;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.voting.chain.DecisionNames;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Reads revocations from entries, and republishes those whose entries are gone, so that agents which join later receive
 * them. An agent's chance to republish starts at one in the swarm's size and keeps doubling, so few agents do.
 */
public final class RevocationEntries implements Observer {
    /** The interval of {@link #reconcile}. An entry reaches most agents within it. */
    static final int RECONCILE_SECONDS = 2;

    /** Bounds the delay that a false tree can cause. */
    private static final double AGENTS_MAX = 1 << 20;

    private static final int WRITES_MAX = 64;

    private final Revocations revocations;
    private final PublishedIndex<Revocation> index;
    private final RandomGenerator random = new SecureRandom();

    /** By agent id, the number of consecutive intervals in which no entry had its revocation. */
    private Map<Long, Integer> missing = new HashMap<>();

    public RevocationEntries(Revocations revocations) {
        this.revocations = revocations;
        this.index = new PublishedIndex<>(
                name -> name.startsWith(DecisionNames.REVOCATION),
                (_, entry) -> Revocation.read(Bytes.of(entry.value())),
                (_, _, after) -> {
                    if (after != null) {
                        revocations.add(after.value());
                    }
                });
    }

    @Override
    public void event(Event event) {
        index.event(event);
    }

    @Override
    public void viewPublished() {
        index.viewPublished();
    }

    void restore(State state) {
        index.restore(state);
    }

    /** Reads all entries again, because an authority that was unknown when they arrived may be trusted now. */
    void reread() {
        index.items().forEach(item -> revocations.add(item.value()));
    }

    /** Republishes missing revocations, and deletes this agent's entries of revocations that it has dropped. */
    void reconcile(Node node) {
        index.sweep(() -> node.view().state());
        View view = node.view();
        Publisher publisher = new Publisher(node);
        Map<Long, Revocation> unpublished = revocations.all();
        Hasher hasher = new Hasher();
        index.items().forEach(item -> {
            long id = item.value().id(hasher);
            Revocation known = revocations.get(id);
            if (known == null && item.owner() == node.self().id()) {
                var _ = publisher.withdraw(item.name());
            } else if (known != null && known.equals(item.value()) && view.find(Scope.SWARM, item.key()) != null) {
                unpublished.remove(id);
            }
        });
        Map<Long, Integer> before = missing;
        missing = new HashMap<>();
        unpublished.keySet().forEach(id -> missing.put(id, before.getOrDefault(id, 0) + 1));
        if (view.lifecycle() == Lifecycle.READY) {
            double agents = agents(view);
            unpublished.entrySet().stream()
                    .filter(each ->
                            random.nextDouble(agents) < Math.scalb(1.0, before.getOrDefault(each.getKey(), 0)) - 1)
                    .limit(WRITES_MAX)
                    .forEach(each -> {
                        var _ = publisher.writeOnce(
                                name(each.getKey()), each.getValue().encode(), Lifetime.FOREVER);
                    });
        }
    }

    /** Estimates the size of the swarm. */
    private static double agents(View view) {
        TreeView tree = view.tree();
        int levels = tree == null ? 1 : Math.max(1, tree.tree().top() + 1);
        return Math.clamp(Math.pow(view.roster().live(), levels), 1, AGENTS_MAX);
    }

    private static String name(long id) {
        return DecisionNames.REVOCATION + Encodings.hex(id);
    }
}

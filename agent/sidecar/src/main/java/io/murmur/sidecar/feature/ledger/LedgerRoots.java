package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerRoot;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.Publisher;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Publishes shard roots in the gossiped state. An agent has one entry for each shard that it has led and one for its
 * latest proof, regardless of the number of batches. The entries are not renewed.
 */
public final class LedgerRoots {
    private static final Duration TREE_TTL = Duration.ofDays(1);
    private static final long TIMEOUT_SECONDS = 2;

    private final Node node;
    private final LedgerGossip gossip;
    private final Publisher publisher;
    private final Lifetime lifetime;
    private final Map<Integer, LedgerRoot> pending = new ConcurrentHashMap<>();
    private final ReentrantLock proving = new ReentrantLock(true);

    /** An entry that contains a root, and a state that contains the entry. */
    public record Anchor(State state, Entry entry) {}

    LedgerRoots(Node node, LedgerGossip gossip) {
        this.node = node;
        this.gossip = gossip;
        this.publisher = new Publisher(node);
        this.lifetime = Publisher.ephemeral(node.config(), TREE_TTL);
    }

    /** Returns the value of the entry for a root. Verifiers compare it byte for byte. */
    static Bytes entryValue(LedgerRoot root) {
        String text = "ledger " + root.ledger() + " shard " + root.shard() + " of " + root.shards() + " position "
                + root.position() + (root.write() == 0 ? "" : " write " + root.write()) + " root "
                + root.hash().hex();
        return Bytes.utf8(text);
    }

    /** Queues the newest root of a shard that this agent leads. */
    void onRoot(LedgerRoot root) {
        pending.put(root.shard(), root);
    }

    /** Writes the queued roots. A rejected write is retried on the next call. */
    void publishPending() {
        pending.forEach((shard, root) -> {
            var _ = publisher
                    .writeOnce(LedgerGossip.ROOT + shard, entryValue(root), lifetime)
                    .thenAccept(outcome -> {
                        if (outcome instanceof Outcome.Written) {
                            pending.remove(shard, root);
                        }
                    });
        });
    }

    /** Finds a root in the gossiped state, writing it if necessary. Returns null if the agent cannot write. Blocks. */
    public @Nullable Anchor anchor(LedgerRoot root) {
        Bytes note = entryValue(root);
        Anchor known = find(note);
        try {
            return known == null ? write(note) : known;
        } catch (ExecutionException | TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** All proofs share one key, so each must read its entry back before the next overwrites it. */
    private @Nullable Anchor write(Bytes note) throws InterruptedException, ExecutionException, TimeoutException {
        if (!proving.tryLock(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            return null;
        }
        try {
            publisher.writeOnce(LedgerGossip.PROVED, note, lifetime).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return find(note);
        } finally {
            proving.unlock();
        }
    }

    private @Nullable Anchor find(Bytes note) {
        View view = node.view();
        return gossip.entries(view, LedgerGossip.ROOT).stream()
                .filter(entry -> Bytes.of(entry.value()).equals(note))
                .findAny()
                .map(entry -> new Anchor(view.state(), entry))
                .orElse(null);
    }
}

package io.murmur.sidecar.ledger;

import io.murmur.ledger.api.LedgerRoot;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the roots of shards in the gossiped state. An agent has one entry for each shard that it has led, and one for its last
 * proof, however many batches there are.
 */
public final class LedgerRoots {
    private static final Duration TREE_TTL = Duration.ofDays(1);
    private static final long PATIENCE_SECONDS = 2;

    private final Node node;
    private final LedgerGossip gossip;
    private final Map<Integer, LedgerRoot> untold = new ConcurrentHashMap<>();
    private final ReentrantLock proving = new ReentrantLock(true);

    /** An entry with a root, and a state that holds the entry. */
    public record Anchor(State state, Entry entry) {}

    LedgerRoots(Node node, LedgerGossip gossip) {
        this.node = node;
        this.gossip = gossip;
    }

    /** Returns the value of the entry that tells a root. Verifiers compare it byte for byte. */
    static Bytes note(LedgerRoot root) {
        String text = "ledger " + root.ledger() + " shard " + root.shard() + " of " + root.shards() + " position "
                + root.position() + (root.write() == 0 ? "" : " write " + root.write()) + " root "
                + root.hash().hex();
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Takes the newest root of a shard that is led here. */
    void take(LedgerRoot root) {
        untold.put(root.shard(), root);
    }

    /** Writes the newest roots. A refused one stays for the next look. */
    void look() {
        untold.forEach((shard, root) -> {
            var _ = LedgerGossip.write(node, LedgerGossip.ROOT + shard, note(root), TREE_TTL)
                    .thenAccept(outcome -> {
                        if (outcome instanceof Outcome.Written) {
                            untold.remove(shard, root);
                        }
                    });
        });
    }

    /** Finds a root in the gossiped state, and writes it there if need be. Returns null if the agent cannot write now. Blocks. */
    public @Nullable Anchor anchor(LedgerRoot root) {
        Bytes note = note(root);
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

    /** All proofs share one key, so each must find its entry before the next one writes. */
    private @Nullable Anchor write(Bytes note) throws InterruptedException, ExecutionException, TimeoutException {
        if (!proving.tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            return null;
        }
        try {
            LedgerGossip.write(node, LedgerGossip.PROVED, note, TREE_TTL).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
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

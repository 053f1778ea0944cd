package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.request.RequestContext;
import io.murmur.ledger.request.ShardCalls;
import io.murmur.ledger.request.TwoPhaseCommit;
import io.murmur.ledger.state.KeyTree;
import io.murmur.ledger.state.OpenTransaction;
import io.murmur.ledger.state.ShardState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A leader's background work: advances the clock that expires sessions, resolves abandoned transactions, and publishes
 * the Merkle root.
 */
final class ShardMaintenance {

    /** A transaction that has been open for this long counts as abandoned. */
    private static final long ABANDONED_MILLIS = 2000;

    private final NodeContext node;
    private final ReplicaSlot slot;
    private final ShardCalls calls;
    private final Set<Long> resolving = ConcurrentHashMap.newKeySet();
    private long rootedPosition = -1;
    private long nextRootNanos = System.nanoTime();

    ShardMaintenance(NodeContext node, ReplicaSlot slot, ShardCalls calls) {
        this.node = node;
        this.slot = slot;
        this.calls = calls;
    }

    void tick() {
        slot.leading().ifPresent(replica -> {
            List<OpenTransaction> open = replica.read(ShardState::transactions);
            RequestContext context = RequestContext.within(Duration.ofSeconds(1));
            if (replica.needsTick() || !open.isEmpty()) {
                var _ = calls.mark(slot.shard(), context);
            }
            long now = replica.read(ShardState::nowMillis);
            // The agent that drives a transaction may have died, and its keys would stay reserved for ever.
            open.stream()
                    .filter(each -> now - each.sinceMillis() > ABANDONED_MILLIS)
                    .forEach(this::resolve);
        });
    }

    private void resolve(OpenTransaction transaction) {
        if (resolving.add(transaction.id())) {
            var _ = TwoPhaseCommit.resolve(calls, transaction.id(), transaction.shards())
                    .whenComplete((_, _) -> resolving.remove(transaction.id()))
                    .thenAccept(committed -> node.events().accept(new LedgerEvent.Recovered(slot.shard(), committed)));
        }
    }

    /**
     * Publishes the root if it has changed. Hashing is limited to a tenth of the time, so roots are rarer under load.
     */
    void publishRoot() {
        Optional<ShardReplica> leading = slot.leading();
        if (leading.isEmpty()) {
            slot.replica().ifPresent(ShardReplica::dropTree);
            rootedPosition = -1;
            return;
        }
        long began = System.nanoTime();
        long position = leading.get().read(ShardState::position);
        if (position != rootedPosition && began - nextRootNanos >= 0) {
            LedgerRoot root = leading.get().readTree(position, KeyTree::root);
            rootedPosition = root.position();
            nextRootNanos = began + 10 * (System.nanoTime() - began);
            node.events().accept(new LedgerEvent.Rooted(root));
        }
    }
}

package io.murmur.sidecar.feature.admin;

import io.murmur.config.Capacity;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.PublishedIndex.Item;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.lang.System.Logger;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows and changes the swarm's capacity. Where changes need a permit, every agent that has one publishes a copy of the
 * record in force, which thereby outlasts its writer's revocation and the replacement of the authority. Thread-safe.
 */
public final class SwarmCapacity implements Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.admin.SwarmCapacity");

    static final String CHANGED = OwnedName.RESERVED + "capacity";

    /** A name of its own, so that an issuer that restarts on an empty disk cannot overwrite its admin's change. */
    static final String INITIAL = CHANGED + "/initial";

    /** Permits, revocations and authorities change without an event. */
    private static final int RECHECK_TICKS = 10;

    /** The last change wins, and without one the first initial value. */
    private static final Comparator<Item<CapacityRecord>> BEST_FIRST =
            Comparator.<Item<CapacityRecord>, Boolean>comparing(
                            item -> item.name().equals(INITIAL))
                    .thenComparingLong(item -> item.name().equals(INITIAL)
                            ? item.value().setMillis()
                            : -item.value().setMillis())
                    .thenComparingLong(item -> item.value().capacity().entryBytes())
                    .thenComparingLong(item -> item.value().capacity().contentBytes());

    private final Node node;
    private final PublishedIndex<CapacityRecord> records;
    private final KeyPermits permits;
    private final Publisher publisher;
    private final @Nullable Capacity initial;

    private List<Item<CapacityRecord>> seen = List.of();
    private CompletableFuture<@Nullable Outcome> writing = CompletableFuture.completedFuture(null);
    private long ticks;

    /** The records of all agents. Its observer must be added before the agent starts. */
    public static final class Records {
        private final PublishedIndex<CapacityRecord> index = new PublishedIndex<>(
                name -> name.equals(CHANGED) || name.equals(INITIAL), (_, entry) -> read(entry), (_, _, _) -> {});

        public Observer observer() {
            return index;
        }

        /** Ignores a record from the far future, which no change could outrank. */
        private static @Nullable CapacityRecord read(Entry entry) {
            CapacityRecord read = CapacityRecord.read(Bytes.of(entry.value()));
            return read != null && read.setMillis() <= Version.millis(entry.version()) + TimeUnit.DAYS.toMillis(1)
                    ? read
                    : null;
        }
    }

    public SwarmCapacity(Node node, Records records, KeyRotation keys) {
        this.node = node;
        this.records = records.index;
        this.permits = keys.permits();
        this.publisher = new Publisher(node);
        this.initial = initial(node);
        this.records.restore(node.view().state());
    }

    private static @Nullable Capacity initial(Node node) {
        try {
            InitialCapacity saved =
                    InitialCapacity.savedIn(node.config().store().dataDir());
            return saved == null ? null : saved.orElse(node.budget().heap().holds());
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.WARNING, e.getMessage() + ": delete it, and see `murmur capacity`");
            return null;
        }
    }

    @Override
    public synchronized void tick() {
        node.budget().tick();
        if (records.isEmpty() && initial == null) {
            return;
        }
        List<Item<CapacityRecord>> now = sorted();
        if (ticks++ % RECHECK_TICKS != 0 && now.equals(seen) && node.budget().swarm() != null) {
            return;
        }
        seen = now;
        var _ = follow();
        // An agent that lacks entries may lack the last change, and even its own. A copy must not overwrite that.
        if (node.view().complete() && writing.isDone()) {
            republish(sorted());
        }
    }

    private List<Item<CapacityRecord>> sorted() {
        return records.items().sorted(BEST_FIRST).toList();
    }

    /** Applies the record in force. Without one the last capacity stays, as it must until the issuers have new permits. */
    synchronized CompletableFuture<?> follow() {
        return sorted().stream()
                .filter(this::isPermitted)
                .findFirst()
                .<CompletableFuture<?>>map(
                        item -> node.budget().apply(item.value().capacity()))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
    }

    private boolean isPermitted(Item<CapacityRecord> item) {
        KeyPermit permit = item.value().permit();
        return permits.allows(item, permit) && !permits.isRevoked(item, permit);
    }

    /** Returns the best record that is permitted, or this agent's own, whose permit may be of a former authority. */
    private @Nullable Item<CapacityRecord> best(List<Item<CapacityRecord>> all) {
        return all.stream()
                .filter(item -> isOwn(item) || isPermitted(item))
                .findFirst()
                .orElse(null);
    }

    private boolean isOwn(Item<CapacityRecord> item) {
        return item.owner() == node.self().id();
    }

    /** Publishes the initial value or a copy, and deletes this agent's superseded records. */
    private void republish(List<Item<CapacityRecord>> all) {
        Item<CapacityRecord> best = best(all);
        KeyPermit permit = permits.held();
        if (best == null) {
            if (initial != null && (permit != null || !permits.areRequired())) {
                var _ = publish(INITIAL, new CapacityRecord(initial, System.currentTimeMillis(), permit));
            }
            return;
        }
        if (permit != null) {
            CapacityRecord copy =
                    new CapacityRecord(best.value().capacity(), best.value().setMillis(), permit);
            var _ = publish(best.name(), copy);
        }
        for (Item<CapacityRecord> item : all) {
            boolean replaced = permit != null && item.name().equals(best.name());
            if (isOwn(item) && !replaced && BEST_FIRST.compare(best, item) < 0) {
                var _ = publisher.withdraw(item.name());
            }
        }
    }

    /** Writes a new capacity for all agents. */
    synchronized CompletableFuture<@Nullable Outcome> change(Capacity next) throws OperationException {
        KeyPermit permit = permits.require("the capacity");
        Item<CapacityRecord> best = best(sorted());
        long setMillis = Math.max(
                System.currentTimeMillis(), best == null ? 0 : best.value().setMillis() + 1);
        return publish(CHANGED, new CapacityRecord(next, setMillis, permit));
    }

    private CompletableFuture<@Nullable Outcome> publish(String name, CapacityRecord value) {
        writing = publisher.publish(name, value.encode(), Lifetime.FOREVER);
        return writing;
    }
}

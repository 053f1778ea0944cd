package io.murmur.sidecar.host.node;

import io.murmur.config.Capacity;
import io.murmur.config.HeapShares;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Trouble;
import java.lang.System.Logger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Applies the swarm's capacity to an agent's writes, and divides the heap that its entries leave. Thread-safe. */
public final class MemoryBudget {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.MemoryBudget");

    /** The remedy if tombstones stay for an absent member. */
    public static final String END_ABSENCE =
            "bring back the absent members that `murmur doctor` names, or `murmur forget` those that are gone for good";

    private final Node node;
    private final Store store;
    private final HeapShares heap;

    private volatile @Nullable Capacity swarm;
    private volatile Limits writable;

    MemoryBudget(Node node, Store store, HeapShares heap) {
        this.node = node;
        this.store = store;
        this.heap = heap;
        this.writable = heap.entries();
    }

    public HeapShares heap() {
        return heap;
    }

    /** Returns the swarm's capacity, or null if it has none. */
    public @Nullable Capacity swarm() {
        return swarm;
    }

    /** Returns the limits at which the agent rejects writes. */
    public Limits writable() {
        return writable;
    }

    /** Returns the fraction of the tightest of those limits that the entries take. */
    public double fill() {
        State state = node.view().state();
        return writable.fill(state.size(), state.bytes());
    }

    /** Says how to make room. It follows the kernel's rule for collecting tombstones early. */
    public String advice() {
        State state = node.view().state();
        Limits limits = writable;
        double deleted = limits.fill(state.tombstones(), state.tombstoneBytes());
        double live = limits.fill(state.size() - state.tombstones(), state.bytes() - state.tombstoneBytes());
        if (fill() < 7 / 8.0 && node.view().home().fill() < 7 / 8.0 && contentBytes() > contentBytesMax() / 2) {
            return "delete large values";
        }
        // Below 7/8 another limit was reached, and beyond a lowered one a sixteenth is not enough.
        if (fill() < 7 / 8.0 || live > 1 || (deleted >= 1 / 16.0 && live > 15 / 16.0)) {
            return "delete entries";
        }
        if (!node.troubles().reason(Trouble.RETENTION).isEmpty()) {
            return "deleted keys take room until every member knows of them: " + END_ABSENCE;
        }
        return deleted >= 1 / 16.0
                ? "wait about a minute (or gossip.tombstone, if set) until deleted keys are collected"
                : "delete entries (if they are small, at least a sixteenth of the limit; deleted keys take "
                        + (int) (100 * deleted) + " %)";
    }

    public long contentBytes() {
        return store.contents().bytes();
    }

    /** Returns the total size of large values at which the agent rejects writes of them. */
    public long contentBytesMax() {
        Capacity now = swarm;
        return now == null ? heap.contentBytes() : Math.min(heap.contentBytes(), now.contentBytes());
    }

    /** Returns the length of the longest value that the agent can fetch. A read needs memory for several copies. */
    public long readableBytes() {
        return Math.max(heap.contentBytes(), Runtime.getRuntime().maxMemory() / 8);
    }

    /** Returns whether the swarm's writers may store more than this agent is sized for. */
    public boolean isSmall() {
        Capacity now = swarm;
        return now != null && heap.surelyHolds().isBelow(now);
    }

    /** Makes writes stop at the swarm's capacity. Completes when that is in effect. */
    public synchronized CompletableFuture<?> apply(Capacity next) {
        if (!next.equals(swarm)) {
            swarm = next;
            if (isSmall()) {
                LOG.log(Logger.Level.WARNING, warning(next, heap.surelyHolds()));
            } else {
                LOG.log(Logger.Level.DEBUG, "the swarm''s capacity is {0}", next);
            }
        }
        tick();
        Limits limits = HeapShares.writable(node.config(), next);
        return node.execute((agent, now) -> {
            agent.capacity(now, limits);
            writable = agent.capacity();
            return true;
        });
    }

    /** Returns the warning that an agent is too small for its swarm. */
    public static String warning(Capacity swarm, Capacity own) {
        return "this agent is sized for " + own + ", but the swarm's capacity is " + swarm
                + ". It stops serving if the state outgrows it: raise its heap (-Xmx) and any limits that you have set, or"
                + " lower the capacity with `murmur capacity " + own.entryBytes() / 1024 + "KiB --large-values "
                + own.contentBytes() / 1024 + "KiB`";
    }

    /**
     * The heap cannot hold all kinds of data at twice their limits. Entries come first, because an agent that lacks one
     * stops serving. Discarded values, and large values beyond the agent's own limit, get the room that is left.
     */
    public synchronized void tick() {
        State state = node.view().state();
        long spare =
                Math.max(0, heap.entries().room().memoryBytesMax() - Limits.memoryBytes(state.size(), state.bytes()));
        if (store.discarded().bytes() > spare) {
            int erased = store.discarded().add(List.of(), spare);
            LOG.log(Logger.Level.WARNING, "erased {0} discarded values early, to make room for entries", erased);
        }
        long own = heap.contentBytes();
        // Halved, because the collector may need twice the size of a large array.
        long margin = Math.clamp((spare - store.discarded().bytes()) / 2, 0, own + own / 16);
        store.contents()
                .limit(
                        contentBytesMax(),
                        margin,
                        node.config().gossip().contentMax().bytes());
    }
}

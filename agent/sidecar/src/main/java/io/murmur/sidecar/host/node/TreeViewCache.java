package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.agent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Caches the agent's view of the group tree, which is too costly to build for every datagram. It is rebuilt after each
 * tree event, and every 20 ms for state that changes with time. Confined to the event loop.
 */
final class TreeViewCache {
    /** Much shorter than any useful lease. */
    private static final long STALE_NANOS = 20_000_000L;

    private boolean outdated = true;
    private long builtNanos;
    private @Nullable TreeView cached;

    /** Forces a rebuild on the next read. */
    void invalidate() {
        outdated = true;
    }

    /** Returns the view, or null in a flat swarm. The instance stays the same until the view changes. */
    @Nullable
    TreeView get(Agent agent, long nowNanos) {
        boolean stale = outdated || nowNanos - builtNanos >= STALE_NANOS;
        if (stale && agent.extension() instanceof Hierarchy hierarchy) {
            TreeView now = hierarchy.view();
            cached = now.equals(cached) ? cached : now;
            outdated = false;
            builtNanos = nowNanos;
        }
        return cached;
    }
}

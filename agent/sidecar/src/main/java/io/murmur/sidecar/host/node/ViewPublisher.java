package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import org.jspecify.annotations.Nullable;

/** Publishes an agent's state to other threads. Methods run on the event loop unless noted. */
final class ViewPublisher {
    private final TreeViewCache treeCache = new TreeViewCache();
    private final LeadershipListeners leadership;
    private volatile @Nullable View view;

    ViewPublisher(LeadershipListeners leadership) {
        this.leadership = leadership;
    }

    /** Returns the latest view, or null before the first. Thread-safe. */
    @Nullable
    View latest() {
        return view;
    }

    void onEvent(Event event) {
        if (event instanceof TreeEvent || event instanceof TopEvent) {
            treeCache.invalidate();
        }
    }

    /** Returns the new view, or null if the agent has not changed. */
    @Nullable
    View publish(Agent agent, long nowNanos) {
        View previous = view;
        TreeView tree = treeCache.get(agent, nowNanos);
        if (previous != null && previous.isCurrent(agent, tree)) {
            return null;
        }
        view = View.of(agent, tree);
        if (tree != null && previous != null) {
            leadership.onView(tree, previous.tree());
        }
        return view;
    }
}

package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.TreeView;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The tasks that run on the event loop whenever a leader, its lease or the lost groups change. Thread-safe. */
final class LeadershipListeners {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    void add(Runnable listener) {
        listeners.add(listener);
    }

    void remove(Runnable listener) {
        listeners.remove(listener);
    }

    void onView(TreeView now, @Nullable TreeView before) {
        if (before == null
                || !Leadership.of(now).equals(Leadership.of(before))
                || !now.leader().equals(before.leader())
                || !now.lost().equals(before.lost())) {
            listeners.forEach(Runnable::run);
        }
    }
}

package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.PublishedIndex.Item;
import java.util.List;

/** The key plans that agents have issued. Thread-safe. */
public final class KeyEntries implements Observer {
    private final PublishedIndex<IssuedPlan> plans =
            new PublishedIndex<>(KeyPlan.NAME::equals, (_, entry) -> IssuedPlan.read(entry.value()), (_, _, _) -> {});

    void restore(State state) {
        plans.restore(state);
    }

    @Override
    public void event(Event event) {
        plans.event(event);
    }

    boolean hasPlans() {
        return !plans.isEmpty();
    }

    /** Returns each agent's last plan, the newest first. */
    List<Item<IssuedPlan>> plans() {
        return plans.items()
                .sorted(KeyPlan.newestFirst(Item::version, Item::owner))
                .toList();
    }
}

package io.murmur.sidecar.feature.admin;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.PublishedIndex.Item;
import java.util.Comparator;
import java.util.List;

/** The key plans that agents have issued. Thread-safe. */
public final class KeyEntries implements Observer {
    static final String PLAN = OwnedName.RESERVED + "keyring";

    private static final Comparator<Item<IssuedPlan>> BY_AGE =
            Comparator.<Item<IssuedPlan>>comparingLong(Item::version).thenComparing(Item::owner, Long::compareUnsigned);

    private final PublishedIndex<IssuedPlan> plans =
            new PublishedIndex<>(PLAN::equals, (_, entry) -> IssuedPlan.read(entry.value()), (_, _, _) -> {});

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
        return plans.items().sorted(BY_AGE.reversed()).toList();
    }
}

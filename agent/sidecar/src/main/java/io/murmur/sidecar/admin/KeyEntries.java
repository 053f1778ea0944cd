package io.murmur.sidecar.admin;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.publish.PublishedIndex;
import io.murmur.sidecar.publish.PublishedIndex.Item;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The key plans that agents have issued. Thread-safe. */
public final class KeyEntries implements Observer {
    static final String PLAN = OwnedName.RESERVED + "keyring";

    private static final Comparator<Item<KeyPlan>> BY_AGE =
            Comparator.<Item<KeyPlan>>comparingLong(Item::version).thenComparing(Item::owner, Long::compareUnsigned);

    private final PublishedIndex<KeyPlan> plans =
            new PublishedIndex<>(PLAN::equals, (_, entry) -> KeyPlan.read(entry.value()), (_, _, _) -> {});

    void restore(State state) {
        plans.restore(state);
    }

    @Override
    public void event(Event event) {
        plans.event(event);
    }

    /** Returns the newest plan, or null if there is none. */
    @Nullable
    KeyPlan plan() {
        return plans.items().max(BY_AGE).map(Item::value).orElse(null);
    }
}

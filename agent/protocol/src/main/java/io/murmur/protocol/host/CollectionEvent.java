package io.murmur.protocol.host;

import io.murmur.protocol.state.Entry;
import java.util.List;

/** An exception to the ordinary collection of tombstones. */
public sealed interface CollectionEvent extends Event.Extended {
    /**
     * A stale agent has rejoined the swarm, which lacked some of its values.
     *
     * @param rescued how many it has published, because the swarm never had them
     * @param discarded the others, which have left the state. The host saves them before it saves the state
     */
    record Reconciled(int rescued, List<Entry> discarded) implements CollectionEvent {}

    /**
     * The agent itself raised the watermark, because room is short. It thus sets the horizon for all.
     *
     * @param peer the full member for which it did so, or 0 if its own room is short
     */
    record CollectedForRoom(long peer) implements CollectionEvent {}

    /** An agent is nearly full, but the tombstones that an absent member or group lacks stay. Occurs in each round. */
    record KeptForAbsent() implements CollectionEvent {}

    /** The agent dropped its watermark, which a clock that was ahead had set. */
    record WatermarkReset(long watermark) implements CollectionEvent {}
}

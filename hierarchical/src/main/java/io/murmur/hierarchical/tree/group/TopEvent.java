package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.host.Event;

/** An observable event that concerns the whole swarm: a lost group, or the swarm's leader. */
public sealed interface TopEvent extends Event.Extended {
    /** This agent learned that a group or unit is lost. */
    record GroupLost(MissingGroup group) implements TopEvent {}

    /**
     * This agent learned that a group or unit has ceased to be lost.
     *
     * @param forgotten false if the group or its agents have returned
     */
    record GroupResolved(long group, boolean forgotten) implements TopEvent {}

    /** This agent, as leader of the top group, began a generation. */
    record GenerationBegan(int level, SwarmTerm term) implements TopEvent {}

    /** This agent, as leader of a top unit with a single group, dissolved the unit. */
    record LevelDropped(int level, long unit) implements TopEvent {}
}

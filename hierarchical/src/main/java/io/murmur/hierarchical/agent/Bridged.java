package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.bridge.FlatEvidence;
import org.jspecify.annotations.Nullable;

/** A protocol extension that takes part in the switch from a flat swarm to a tree. */
public interface Bridged {
    /** Returns the evidence that the swarm has both flat agents and a tree, or null if there is none. */
    @Nullable
    FlatEvidence flatAgents();

    /** Returns whether a switch is under way. Flat agents look for tags and services only under scope {@code swarm}. */
    default boolean hasFlatAgents() {
        return flatAgents() != null;
    }
}

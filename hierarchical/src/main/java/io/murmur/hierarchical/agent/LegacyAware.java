package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.legacy.LegacyEvidence;
import java.util.List;

/** A protocol extension that knows whether tags and services must be published under scope {@code swarm}. */
public interface LegacyAware {
    /** Returns the evidence of agents that read them only there, at most one of each kind. */
    List<LegacyEvidence> legacyEvidence();

    /** Returns whether the swarm has an agent that looks for tags and services under scope {@code swarm}. */
    default boolean hasLegacyAgents() {
        return !legacyEvidence().isEmpty();
    }
}

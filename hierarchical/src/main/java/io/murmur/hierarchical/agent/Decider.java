package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.voting.Decisions;
import org.jspecify.annotations.Nullable;

/** The second protocol of an agent, where it takes part in decisions. */
public interface Decider {
    /** Returns the agent's part in decisions; null if its swarm has no authority that could name voters. */
    @Nullable
    Decisions decisions();
}

package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.voting.Decisions;
import org.jspecify.annotations.Nullable;

/** A protocol extension that can take part in decisions. */
public interface Decider {
    /** Returns the agent's voting component, or null if the swarm has no authority to appoint voters. */
    @Nullable
    Decisions decisions();
}

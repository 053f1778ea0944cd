package io.murmur.hierarchical.merging;

import io.murmur.hierarchical.merging.part.Parts;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;

/** The counters, sets, maps, maxima and minima at one agent. Created when the agent first meets one. */
public final class MergingValues {
    private final AgentContext local;
    private Parts parts = Parts.NONE;

    public MergingValues(AgentContext local) {
        this.local = local;
    }

    /** Returns the component of an agent, flat or in a tree. */
    public static MergingValues of(Agent agent) {
        if (agent.extension() instanceof MergingExtension extension) {
            return extension.merging();
        }
        throw new IllegalArgumentException("this agent has no extension for values that merge");
    }

    /** Returns the index of the agent's current state. */
    public Parts parts() {
        parts = parts.after(local.state());
        return parts;
    }

    /** Handles an entry with the key of a part, which was written, received, or restored at the start. */
    public void onPart(Entry entry) {}

    /** Handles a timer of kind {@link TimerKinds#MERGING} or {@link TimerKinds#COUNTERS}. */
    public void fire(long token) {}
}

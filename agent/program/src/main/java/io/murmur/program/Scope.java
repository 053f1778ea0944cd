package io.murmur.program;

/** The agents that share an entry or a leader. */
public enum Scope {
    /** The members of the agent's group. A flat swarm is one group. */
    GROUP,
    /** All agents. */
    SWARM
}

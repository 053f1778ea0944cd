package io.murmur.hierarchical.tree.legacy;

/**
 * The latest evidence that the swarm has a legacy agent.
 *
 * @param witness the id of an agent that is in contact with it
 * @param agent the legacy agent's id, or 0 if only the witness knows it
 * @param seenMillis when the witness was in contact with it, in Unix milliseconds
 */
public record LegacyEvidence(Kind kind, long witness, long agent, long seenMillis) {
    /** Why an agent is a legacy agent. */
    public enum Kind {
        /** It runs release 0.1 or 0.2. */
        OLD_RELEASE,
        /** It is still flat, in a swarm that is becoming a tree. */
        FLAT
    }
}

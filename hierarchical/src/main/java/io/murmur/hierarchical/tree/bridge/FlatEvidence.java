package io.murmur.hierarchical.tree.bridge;

/**
 * The latest evidence that the swarm has a flat agent beside a tree.
 *
 * @param witness the id of an agent that is in contact with it
 * @param agent the flat agent's id, or 0 if only the witness knows it
 * @param seenMillis when the witness was in contact with it, in Unix milliseconds
 */
public record FlatEvidence(long witness, long agent, long seenMillis) {}

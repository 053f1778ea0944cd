package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;

/** Durable storage for an agent's group id and the hard state of its elections. */
public interface ElectionStore {
    /** Stores nothing. For agents that never restart. */
    ElectionStore FORGETFUL = new ElectionStore() {};

    /**
     * Loads the hard state of a group.
     *
     * @param founding the initial configuration if nothing is stored
     */
    default HardState load(long group, Configuration founding) {
        return HardState.fresh(founding);
    }

    /** Persists the term and vote. Returns whether both are durable. */
    default boolean persist(long group, long term, long vote) {
        return true;
    }

    /** Persists the configuration. Returns whether it is durable. */
    default boolean persist(long group, Configuration configuration) {
        return true;
    }

    /** Returns whether writes fail at present, as on a full disk. */
    default boolean isFailing() {
        return false;
    }

    /** Starts to persist the configuration, without waiting for the disk. Returns whether it is durable already. */
    default boolean persistAsync(long group, Configuration configuration) {
        return persist(group, configuration);
    }

    /** Returns the agent's last level-0 group, or 0. */
    default long group() {
        return 0;
    }

    /** Stores the agent's level-0 group, or 0 for none. The write may complete asynchronously. */
    default void group(long group) {}

    /** Returns the highest term of the swarm's leader that the agent has known. */
    default SwarmTerm swarmTerm() {
        return SwarmTerm.NONE;
    }

    /** Stores the highest known term of the swarm's leader. The write may complete asynchronously. */
    default void swarmTerm(SwarmTerm term) {}

    /** Returns the tree that the host has saved with the agent's state. */
    default SavedTree tree() {
        return SavedTree.NONE;
    }
}

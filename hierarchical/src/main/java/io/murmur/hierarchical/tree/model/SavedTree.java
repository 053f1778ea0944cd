package io.murmur.hierarchical.tree.model;

import java.util.List;

/**
 * What an agent remembers of its tree across a restart.
 *
 * @param view its last view of a tree that it was part of
 * @param losses its replica of the records of lost groups
 */
public record SavedTree(KnownTree view, List<Loss> losses) {
    /** The memory of an agent that has never been in a tree. */
    public static final SavedTree NONE = new SavedTree(KnownTree.NONE, List.of());

    public SavedTree {
        losses = List.copyOf(losses);
    }
}

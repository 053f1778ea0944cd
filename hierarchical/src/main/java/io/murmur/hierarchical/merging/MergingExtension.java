package io.murmur.hierarchical.merging;

import io.murmur.hierarchical.merging.part.Parts;
import org.jspecify.annotations.Nullable;

/** A protocol extension that keeps values that merge. */
public interface MergingExtension {
    /** Returns the agent's values that merge, creating the component if necessary. */
    MergingValues merging();

    /** Returns the index of the parts in the agent's state, or null if the agent has never had one. */
    @Nullable
    Parts parts();
}

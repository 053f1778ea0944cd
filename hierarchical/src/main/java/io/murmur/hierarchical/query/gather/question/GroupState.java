package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;
import java.util.List;

/**
 * What one agent knows of its group. Immutable.
 *
 * @param group 0 in a flat swarm
 * @param chain the group and the units above it, by level
 */
public record GroupState(long group, Roster roster, Facts facts, State state, List<Descriptor> chain) {
    /** A group whose place in the tree does not matter. */
    public GroupState(long group, Roster roster, Facts facts, State state) {
        this(group, roster, facts, state, List.of());
    }
}

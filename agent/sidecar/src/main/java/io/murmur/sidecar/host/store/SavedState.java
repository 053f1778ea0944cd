package io.murmur.sidecar.host.store;

import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import java.util.List;

/**
 * The part of a running agent's state that is persisted for its next run.
 *
 * @param state the replicated entries
 * @param home the entries of scope {@code agent}, which are not replicated
 * @param roster the members that it knows
 * @param contacts the addresses of a few agents of other groups, in a tree
 * @param keepsPeers whether no saved address is dropped
 * @param dead the dead members that it still waits for
 * @param awaited the members that are missing from its roster since a restart or a move
 * @param tree what it remembers of its tree
 * @param lastVersion the highest version that it has issued or seen
 * @param history the periods in which other agents had its entries
 */
public record SavedState(
        State state,
        State home,
        Roster roster,
        List<Address> contacts,
        boolean keepsPeers,
        List<Departure> dead,
        List<Member> awaited,
        SavedTree tree,
        long lastVersion,
        History history) {
    /** Compares all but the replicated entries, and what changes with their versions. */
    @SuppressWarnings("ReferenceEquality") // equals would hash the states
    boolean hasSameMembersAndHomeAs(SavedState other) {
        return home == other.home
                && roster == other.roster
                && contacts.equals(other.contacts)
                && keepsPeers == other.keepsPeers
                && dead.equals(other.dead)
                && awaited.equals(other.awaited)
                && tree.equals(other.tree);
    }
}

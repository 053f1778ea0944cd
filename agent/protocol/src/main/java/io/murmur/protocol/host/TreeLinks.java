package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an {@link Extension} that forms groups knows of the swarm beyond the roster. The defaults suit a flat swarm. */
public interface TreeLinks {
    /** The links of an agent in a flat swarm. */
    TreeLinks NONE = new TreeLinks() {};

    /** An agent and its address. */
    record Peer(long id, Address address) {}

    /** What to locate in other groups. */
    sealed interface Search {
        /** The agent with an id. Each group is asked. */
        record Agent(long id) implements Search {}

        /** Any agent that stores a large value. Each agent is asked. */
        record Holder(Hash content) implements Search {}
    }

    /** Returns the ids of this agent's group and of its units below the top, lowest first. Empty without a group. */
    default List<Long> ancestry() {
        return List.of();
    }

    /** Returns the id of the live member that fetches a large value for this group, or 0 if that is unknown. */
    default long gateway(Hash content) {
        return 0;
    }

    /**
     * Returns an agent of another group that is likely to have a large value, or null if none is known.
     *
     * @param attempt consecutive attempts yield different groups
     */
    default @Nullable Address otherGateway(Hash content, int attempt) {
        return null;
    }

    /** Returns agents of other groups. If fewer than {@code wanted} are known, requests more for the next call. */
    default List<Peer> remotePeers(int wanted) {
        return List.of();
    }

    /** Returns the last known nodes of the groups that are lost. */
    default List<Peer> lostPeers() {
        return List.of();
    }

    /** Returns the address of the live agent that a search finds. If it is unknown, starts the search and returns null. */
    default @Nullable Address locate(Search search) {
        return null;
    }

    /** Returns whether the search that {@link #locate} started is still running. */
    default boolean isLocating(Search search) {
        return false;
    }
}

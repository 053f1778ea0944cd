package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader of the whole swarm. Its term is the pair of {@code generation} and {@code term}, neither of which
 * decreases. One agent acts at a time within a generation, but each side of a long partition has a generation and a
 * leader of its own. Use a lock of the ledger where that must not happen.
 *
 * @param leader the leader's id; null while no leader is known or reachable
 * @param name the leader's name; null unless it is in the agent's group
 * @param address the leader's gossip address; null if unknown
 * @param generation increases, in irregular steps, whenever another group becomes the top of the tree
 * @param term increases with each new leader
 * @param token the fencing token: generation and term in one number, ordered like the pair
 * @param acts whether the client's agent is the leader and holds a valid lease
 * @param leaseEnds when the lease expires unless it is renewed, by the agent's clock; null if {@code acts} is false
 * @param lostGroups the ids of the groups that this leader cannot reach. They may have a leader of their own
 */
public record SwarmLeader(
        @Nullable String leader,
        @Nullable String name,
        @Nullable String address,
        long generation,
        long term,
        long token,
        boolean acts,
        @Nullable Instant leaseEnds,
        List<String> lostGroups) {
    public SwarmLeader {
        lostGroups = List.copyOf(lostGroups);
    }

    static SwarmLeader of(JsonNode document) {
        GroupLeader top = GroupLeader.of(document);
        List<String> lost = new ArrayList<>();
        document.path("lostGroups")
                .forEach(group -> lost.add(group.path("group").asText()));
        return new SwarmLeader(
                top.leader(),
                top.name(),
                top.address(),
                document.path("generation").asLong(),
                top.term(),
                document.path("token").asLong(),
                top.acts(),
                top.leaseEnds(),
                lost);
    }

    /** Returns the state to assume while the agent is unreachable. */
    SwarmLeader unknown() {
        return new SwarmLeader(null, null, null, generation, term, token, false, null, lostGroups);
    }

    /** Drops the lease expiry, which changes with every renewal. */
    SwarmLeader withoutLease() {
        return new SwarmLeader(leader, name, address, generation, term, token, acts, null, lostGroups);
    }
}

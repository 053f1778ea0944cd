package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The leader of the agent's group. In a swarm that fits into one group, this is the leader of the swarm.
 *
 * @param group the group's id; null while the agent is not in a group
 * @param leader the leader's id; null while no leader is known
 * @param name the leader's name; null if unknown
 * @param address the leader's gossip address; null if unknown
 * @param term the fencing token, which increases with each new leader of the group. Terms of different groups are not
 *     comparable
 * @param acts whether the client's agent is the leader and holds a valid lease
 * @param leaseEnds when the lease expires unless it is renewed, by the agent's clock; null if {@code acts} is false
 */
public record GroupLeader(
        @Nullable String group,
        @Nullable String leader,
        @Nullable String name,
        @Nullable String address,
        long term,
        boolean acts,
        @Nullable Instant leaseEnds) {
    static GroupLeader of(JsonNode document) {
        JsonNode leader = document.path("leader");
        JsonNode leaseEnds = document.path("leaseEndsMillis");
        return new GroupLeader(
                document.path("group").textValue(),
                leader.path("id").textValue(),
                leader.path("name").textValue(),
                leader.path("address").textValue(),
                document.path("term").asLong(),
                document.path("acts").asBoolean(),
                leaseEnds.isNumber() ? Instant.ofEpochMilli(leaseEnds.asLong()) : null);
    }

    /** Returns the state to assume while the agent is unreachable. */
    GroupLeader unknown() {
        return new GroupLeader(group, null, null, null, term, false, null);
    }

    /** Drops the lease expiry, which changes with every renewal. */
    GroupLeader withoutLease() {
        return new GroupLeader(group, leader, name, address, term, acts, null);
    }
}

package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A member of the swarm, as seen by the client's agent.
 *
 * @param id 16 hexadecimal digits
 * @param name the name chosen by its operator, which need not be unique
 * @param zone its location, such as {@code eu-west/1a}; empty if not configured
 * @param address its gossip address
 * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
 * @param incarnation increases when the member restarts or refutes a suspicion
 * @param isSelf whether this is the client's agent
 */
public record SwarmMember(
        String id, String name, String zone, String address, String status, long incarnation, boolean isSelf) {
    static SwarmMember of(JsonNode document) {
        return new SwarmMember(
                document.path("id").asText(),
                document.path("name").asText(),
                document.path("zone").asText(),
                document.path("address").asText(),
                document.path("status").asText(),
                document.path("incarnation").asLong(),
                document.path("self").asBoolean());
    }

    /** Returns whether the status is {@code alive} or {@code suspect}. */
    public boolean isLive() {
        return status.equals("alive") || status.equals("suspect");
    }
}

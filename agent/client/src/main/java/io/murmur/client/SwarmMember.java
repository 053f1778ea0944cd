package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
 * @param tags its tags, by name; empty in a watch
 * @param group the id of its group; empty in a flat swarm and in a watch
 * @param isEphemeral whether it never returns once it has stopped
 */
public record SwarmMember(
        String id,
        String name,
        String zone,
        String address,
        String status,
        long incarnation,
        boolean isSelf,
        Map<String, String> tags,
        String group,
        boolean isEphemeral) {
    /** Copies the tags. */
    public SwarmMember {
        tags = Map.copyOf(tags);
    }

    static List<SwarmMember> listOf(JsonNode page) {
        List<SwarmMember> members = new ArrayList<>();
        page.path("members").forEach(member -> members.add(of(member)));
        return members;
    }

    static SwarmMember of(JsonNode document) {
        Map<String, String> tags = new HashMap<>();
        document.path("tags")
                .properties()
                .forEach(tag -> tags.put(tag.getKey(), tag.getValue().asText()));
        return new SwarmMember(
                document.path("id").asText(),
                document.path("name").asText(),
                document.path("zone").asText(),
                document.path("address").asText(),
                document.path("status").asText(),
                document.path("incarnation").asLong(),
                document.path("self").asBoolean(),
                tags,
                document.path("group").asText(),
                document.path("ephemeral").asBoolean());
    }

    /** Returns whether the status is {@code alive} or {@code suspect}. */
    public boolean isLive() {
        return status.equals("alive") || status.equals("suspect");
    }
}

package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The identity and release of an agent.
 *
 * @param id its id, 16 hexadecimal digits
 * @param name the name chosen by its operator
 * @param version its release
 */
public record AgentVersion(String id, String name, String version) {
    static AgentVersion of(JsonNode document) {
        return new AgentVersion(
                document.path("agentId").asText(),
                document.path("agentName").asText(),
                document.path("release").asText());
    }
}

package io.murmur.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Json;
import java.util.Map;

/**
 * An instance of a service.
 *
 * @param id distinguishes instances of one service at the same agent
 * @param address its IP address; empty for a worker at a relayed agent
 * @param port the port that it listens on
 * @param isHealthy whether its last check passed
 * @param reason why it is unhealthy; empty if it is healthy
 * @param agent its agent's id
 * @param agentName its agent's name
 * @param zone its agent's zone; empty if that has none
 * @param tags its tags
 */
public record Instance(
        String id,
        String address,
        int port,
        boolean isHealthy,
        String reason,
        String agent,
        String agentName,
        String zone,
        Map<String, String> tags) {
    static Instance of(JsonNode document) {
        return new Instance(
                document.path("id").asText(),
                document.path("address").asText(),
                document.path("port").asInt(),
                document.path("healthy").asBoolean(),
                document.path("reason").asText(),
                document.path("agentId").asText(),
                document.path("agentName").asText(),
                document.path("zone").asText(),
                Json.map(document.path("tags")));
    }
}

package io.murmur.client.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Json;
import java.time.Duration;

/**
 * A query that awaits this program's response.
 *
 * @param id identifies it at this agent
 * @param name its name
 * @param payload its payload
 * @param sender the id of the agent that asked
 * @param timeout the time that was left when the agent passed it on
 */
public record Query(String id, String name, Value payload, String sender, Duration timeout) {
    static Query of(JsonNode document) {
        return new Query(
                document.path("id").asText(),
                document.path("name").asText(),
                Json.value(document, "payload"),
                document.path("owner").asText(),
                Duration.ofMillis(document.path("timeoutMillis").asLong()));
    }
}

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
 * @param traceparent its W3C trace context; empty if it is not traced
 */
public record Query(String id, String name, Value payload, String sender, Duration timeout, String traceparent) {
    /** Creates a query that is not traced. */
    public Query(String id, String name, Value payload, String sender, Duration timeout) {
        this(id, name, payload, sender, timeout, "");
    }

    static Query of(JsonNode document) {
        return new Query(
                document.path("id").asText(),
                document.path("name").asText(),
                Json.value(document, "payload"),
                document.path("owner").asText(),
                Duration.ofMillis(document.path("timeoutMillis").asLong()),
                document.path("traceparent").asText());
    }
}

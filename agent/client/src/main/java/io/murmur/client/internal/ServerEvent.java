package io.murmur.client.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Supplier;

/**
 * A server-sent event.
 *
 * @param name the event type
 * @param parser parses the data on demand, since the events of a later release need not be JSON
 */
public record ServerEvent(String name, Supplier<JsonNode> parser) {
    /** Parses the data. */
    public JsonNode data() {
        return parser.get();
    }
}

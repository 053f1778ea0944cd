package io.murmur.client.aggregate;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * What an aggregate computes.
 *
 * @param name the name under which agents report
 * @param shape what it computes besides count, sum, mean and extremes: {@code plain} (nothing), {@code top:K},
 *     {@code histogram} or {@code distinct}. With {@code text}, it counts distinct texts instead.
 * @param isPublished whether the leader of a tree writes the figures into an entry, which makes reads local
 */
public record AggregateDefinition(String name, String shape, boolean isPublished) {
    static AggregateDefinition of(JsonNode document) {
        return new AggregateDefinition(
                document.path("name").asText(),
                document.path("shape").asText(),
                document.path("publish").asBoolean());
    }
}

package io.murmur.client.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.common.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads and writes the conventions that the API's documents share. */
public final class Json {
    private Json() {}

    /** Returns an empty document. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Formats a duration. */
    public static String text(Duration duration) {
        return duration.toMillis() + "ms";
    }

    /** Returns a node unless it is absent. */
    public static Optional<JsonNode> optional(JsonNode node) {
        return node.isMissingNode() || node.isNull() ? Optional.empty() : Optional.of(node);
    }

    /** Streams an array, which may be absent. */
    public static Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    /** Parses an array, which may be absent. */
    public static <T> List<T> list(JsonNode array, Function<JsonNode, T> parse) {
        return stream(array).map(parse).toList();
    }

    /** Parses an object of strings, which may be absent. */
    public static Map<String, String> map(JsonNode object) {
        Map<String, String> map = new TreeMap<>();
        object.properties()
                .forEach(field -> map.put(field.getKey(), field.getValue().asText()));
        return Collections.unmodifiableMap(map);
    }

    /** Parses a time in milliseconds since the Unix epoch. */
    public static Instant instant(JsonNode millis) {
        return Instant.ofEpochMilli(millis.asLong());
    }

    /** Parses bytes, which are either the text in a field or Base64 in its sibling. */
    public static Value value(JsonNode document, String field) {
        JsonNode encoded = document.path(field + "Base64");
        return encoded.isTextual()
                ? Value.of(Base64.getDecoder().decode(encoded.asText()))
                : Value.of(document.path(field).asText());
    }

    /** Parses the coverage of an answer. */
    public static Coverage coverage(JsonNode answer) {
        JsonNode coverage = answer.path("coverage");
        return new Coverage(
                coverage.path("agents").asInt(),
                coverage.path("missingGroups").asInt(),
                coverage.path("partial").asBoolean(),
                coverage.path("reason").asText(),
                Duration.ofMillis(coverage.path("ageMillis").asLong()));
    }
}

package io.murmur.client.vote;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A question, and its result if it has one.
 *
 * @param id 64 hexadecimal digits
 * @param status {@code open}, {@code decided}, {@code no-quorum} or {@code cancelled}
 * @param text the human-readable question; empty if its entry is gone
 * @param choices the choices, in order
 * @param decision the winning choice; present only if the status is {@code decided}
 * @param vote this agent's vote; empty if it has not voted
 * @param deadline the deadline for votes; empty if its entry is gone
 * @param author the id of the agent that proposed it; empty if its entry is gone
 */
public record Question(
        String id,
        String status,
        String text,
        List<Choice> choices,
        Optional<String> decision,
        Optional<String> vote,
        Optional<Instant> deadline,
        String author) {
    /**
     * A choice and its support.
     *
     * @param name such as {@code accept}
     * @param weight the weight of the voters that chose it, as this agent has seen it or as the result counts it
     */
    public record Choice(String name, long weight) {}

    static Question of(JsonNode document) {
        return new Question(
                document.path("id").asText(),
                document.path("status").asText(),
                document.path("text").asText(),
                Json.list(
                        document.path("choices"),
                        one -> new Choice(
                                one.path("name").asText(), one.path("weight").asLong())),
                Json.optional(document.path("choice")).map(JsonNode::asText),
                Json.optional(document.path("answer")).map(JsonNode::asText),
                Json.optional(document.path("endMillis")).map(Json::instant),
                document.path("author").asText());
    }

    /** Returns whether it has no result yet. */
    public boolean isOpen() {
        return status.equals("open");
    }

    /** Returns whether it is open, and this agent has not voted. */
    public boolean awaitsVote() {
        return isOpen() && vote.isEmpty();
    }
}

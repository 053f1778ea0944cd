package io.murmur.client.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Json;
import java.util.List;

/**
 * The responses to a query.
 *
 * @param responses those that arrived in time, by agent name
 * @param matching the number of live agents that the query is for, within the coverage
 * @param oneIn one in this many of them was asked; 1 unless they are more than 1,000
 * @param coverage the agents that were counted
 */
public record QueryResult(List<Response> responses, int matching, int oneIn, Coverage coverage) {
    /**
     * One agent's response.
     *
     * @param agent the agent's id
     * @param agentName its name; empty if it is unknown
     * @param value the response
     */
    public record Response(String agent, String agentName, Value value) {}

    static QueryResult of(JsonNode document) {
        return new QueryResult(
                Json.list(
                        document.path("answers"),
                        one -> new Response(
                                one.path("agentId").asText(),
                                one.path("agentName").asText(),
                                Json.value(one, "answer"))),
                document.path("matching").asInt(),
                document.path("oneIn").asInt(1),
                Json.coverage(document));
    }

    /** Returns whether a matching agent may lack a response: it was silent, not sampled, or outside the coverage. */
    public boolean isPartial() {
        return coverage.isPartial() || responses.size() < matching;
    }
}

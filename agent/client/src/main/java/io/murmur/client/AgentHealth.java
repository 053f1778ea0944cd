package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The health of an agent.
 *
 * @param isReady whether the agent has joined the swarm and can serve requests
 * @param lifecycle {@code new}, {@code joining}, {@code ready}, {@code silent}, {@code leaving} or {@code left}
 * @param members the number of live members that it knows, including itself
 * @param entries the number of entries that it stores
 * @param troubles its current health problems
 */
public record AgentHealth(boolean isReady, String lifecycle, int members, int entries, List<Trouble> troubles) {
    /** Copies the list of troubles. */
    public AgentHealth {
        troubles = List.copyOf(troubles);
    }

    /**
     * A health problem of an agent.
     *
     * @param kind the kind of problem, such as {@code store} or {@code clock}
     * @param reason a one-sentence explanation for operators
     */
    public record Trouble(String kind, String reason) {}

    static AgentHealth of(JsonNode document) {
        List<Trouble> troubles = new ArrayList<>();
        for (JsonNode trouble : document.path("troubles")) {
            troubles.add(new Trouble(
                    trouble.path("trouble").asText(), trouble.path("reason").asText()));
        }
        return new AgentHealth(
                document.path("ready").asBoolean(),
                document.path("lifecycle").asText(),
                document.path("members").asInt(),
                document.path("entries").asInt(),
                troubles);
    }
}

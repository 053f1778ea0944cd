package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/**
 * The part of the swarm that an answer covers.
 *
 * @param agents the number of live agents that it covers, whether or not they match
 * @param groups the number of groups that it covers; 1 in a flat swarm
 * @param missingGroups a lower bound of the number of groups that are lost or did not respond
 * @param isPartial whether the answer may lack agents
 * @param reason why it is partial: {@code missing}, {@code changing}, {@code cut_off}, {@code throttled} or
 *     {@code too_large}; empty if it is whole
 * @param age the age of its oldest part, at most
 */
public record SwarmCoverage(int agents, int groups, int missingGroups, boolean isPartial, String reason, Duration age) {
    static SwarmCoverage of(JsonNode document) {
        return new SwarmCoverage(
                document.path("agents").asInt(),
                document.path("groups").asInt(),
                document.path("missingGroups").asInt(),
                document.path("partial").asBoolean(),
                document.path("reason").asText(),
                Duration.ofMillis(document.path("ageMillis").asLong()));
    }
}

package io.murmur.client.vote;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Json;
import java.util.List;
import java.util.Optional;

/**
 * The voter set.
 *
 * @param voters all that the authority appointed; empty until it has published them
 * @param quorum the minimum weight that decides
 * @param isVoter whether this agent has a vote
 * @param hasQuorum whether the reachable voters hold a quorum; empty if this agent cannot know
 */
public record Voters(List<Voter> voters, long quorum, boolean isVoter, Optional<Boolean> hasQuorum) {
    /**
     * A voter.
     *
     * @param id the agent's id
     * @param name the agent's name; empty if it is unknown
     * @param weight the weight of its vote; 0 if it has lost it
     */
    public record Voter(String id, String name, int weight) {}

    static Voters of(JsonNode document) {
        return new Voters(
                Json.list(
                        document.path("voters"),
                        one -> new Voter(
                                one.path("id").asText(),
                                one.path("name").asText(),
                                one.path("weight").asInt())),
                document.path("epoch").path("quorum").asLong(),
                document.path("epoch").path("isVoter").asBoolean(),
                Json.optional(document.path("hasQuorum")).map(JsonNode::asBoolean));
    }
}

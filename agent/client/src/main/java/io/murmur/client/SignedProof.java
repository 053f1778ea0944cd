package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Json;
import java.util.List;

/**
 * A proof of what several agents held under a key. The client does not verify it: {@code murmur verify} does.
 *
 * @param file the text to save
 * @param signers the agents that signed, according to the agent that collected the proof
 * @param others the agents that were asked, but disagreed or did not respond
 */
public record SignedProof(String file, List<Agent> signers, List<Agent> others) {
    /** Copies the lists. */
    public SignedProof {
        signers = List.copyOf(signers);
        others = List.copyOf(others);
    }

    static SignedProof of(JsonNode document) {
        return new SignedProof(
                document.path("file").asText(),
                Json.list(document.path("signers"), Agent::of),
                Json.list(document.path("others"), Agent::of));
    }

    /**
     * An agent that was asked to sign.
     *
     * @param id empty if it is unknown
     * @param name its name
     * @param reason why it is not in the proof; empty for a signer
     */
    public record Agent(String id, String name, String reason) {
        private static Agent of(JsonNode document) {
            return new Agent(
                    document.path("id").asText(""),
                    document.path("name").asText(),
                    document.path("reason").asText(""));
        }
    }
}

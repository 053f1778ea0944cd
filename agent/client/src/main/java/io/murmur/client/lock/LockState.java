package io.murmur.client.lock;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Json;
import java.util.List;

/**
 * A lock and its holders.
 *
 * @param name its name
 * @param permits how many sessions may hold it; 0 if it is not in use
 * @param holders empty if it is free
 * @param waiting how many sessions wait for it
 */
public record LockState(String name, int permits, List<Holder> holders, int waiting) {
    /**
     * A session's hold on a lock.
     *
     * @param session the session's id
     * @param agentName the name of the agent that opened the session
     * @param token the fencing token, which is higher than that of every earlier holder
     * @param value the text that the holder supplied
     */
    public record Holder(String session, String agentName, long token, String value) {
        private static Holder of(JsonNode document) {
            return new Holder(
                    document.path("session").asText(),
                    document.path("owner").asText(),
                    document.path("token").asLong(),
                    document.path("value").asText());
        }
    }

    static LockState of(JsonNode document) {
        return new LockState(
                document.path("lock").asText(),
                document.path("permits").asInt(),
                Json.list(document.path("holders"), Holder::of),
                document.path("waiting").asInt());
    }
}

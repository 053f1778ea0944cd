package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.client.SwarmEntries.Lifetime;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A batch of up to 128 changes to distinct keys. {@link #write} applies all of them or none. Not thread-safe. */
public final class EntryBatch {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final AgentRequests requests;
    private final String scope;
    private final String writers;
    private final Lifetime lifetime;
    private final ObjectNode document = JSON.objectNode();

    EntryBatch(AgentRequests requests, String scope, String writers, Lifetime lifetime) {
        this.requests = requests;
        this.scope = scope;
        this.writers = writers;
        this.lifetime = lifetime;
        document.putArray("changes");
    }

    /** Adds a write. The size of the value is limited by the agent's {@code limits.value} setting. */
    public EntryBatch put(String key, byte[] value) {
        return put(key, value, JSON.objectNode());
    }

    /** Adds a write of a UTF-8 string. */
    public EntryBatch put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a write that requires the entry to be absent. */
    public EntryBatch putIfAbsent(String key, String value) {
        return put(
                key, value.getBytes(StandardCharsets.UTF_8), JSON.objectNode().put("ifAbsent", true));
    }

    /** Adds a write that requires the entry to have the given version. */
    public EntryBatch putIfVersion(String key, String version, String value) {
        return put(
                key, value.getBytes(StandardCharsets.UTF_8), JSON.objectNode().put("ifMatch", version));
    }

    /** Adds a deletion. The entry must exist. */
    public EntryBatch delete(String key) {
        change(key).put("delete", true);
        return this;
    }

    /** Adds a deletion that requires the entry to have the given version. */
    public EntryBatch deleteIfVersion(String key, String version) {
        change(key).put("delete", true).put("ifMatch", version);
        return this;
    }

    private EntryBatch put(String key, byte[] value, ObjectNode options) {
        if (!lifetime.ttl().isEmpty()) {
            options.put("ttl", lifetime.ttl());
        }
        if (lifetime.boundToAgent()) {
            options.put("lifetime", "ephemeral");
        }
        change(key).put("valueBase64", value).setAll(options);
        return this;
    }

    private ObjectNode change(String key) {
        ObjectNode change =
                document.withArray("changes").addObject().put("key", key).put("scope", scope);
        return writers.isEmpty() ? change : change.put("writers", writers);
    }

    /**
     * Applies the batch.
     *
     * @return the new versions, in the order in which the changes were added
     * @throws VersionConflictException if a condition fails or an entry to delete does not exist; no change is applied
     */
    public List<String> write() {
        HttpRequest.Builder request =
                requests.request("/v1/entries").POST(BodyPublishers.ofString(document.toString()));
        List<String> versions = new ArrayList<>();
        for (JsonNode entry : requests.document(request, AgentRequests.TIMEOUT).path("entries")) {
            versions.add(entry.path("version").asText());
        }
        return versions;
    }
}

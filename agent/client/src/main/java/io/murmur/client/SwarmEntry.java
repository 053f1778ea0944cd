package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An immutable snapshot of an entry. */
public final class SwarmEntry {
    private final String key;
    private final byte @Nullable [] value;
    private final String version;
    private final Instant written;
    private final String owner;

    private SwarmEntry(String key, byte @Nullable [] value, String version, Instant written, String owner) {
        this.key = key;
        this.value = value;
        this.version = version;
        this.written = written;
        this.owner = owner;
    }

    /**
     * Parses an entry document.
     *
     * @param value the value, or null to use the one in the document, which omits large values
     */
    static SwarmEntry of(String key, JsonNode document, byte @Nullable [] value) {
        return new SwarmEntry(
                key,
                value == null ? bytes(document, "value") : value.clone(),
                document.path("version").asText(),
                Instant.ofEpochMilli(document.path("writtenMillis").asLong()),
                document.path("owner").asText());
    }

    /**
     * Extracts the key from an entry document.
     *
     * @param owned true for keys with restricted writers, false for keys that any agent may write
     * @return null if the key is of the other kind or is not UTF-8
     */
    static @Nullable String key(JsonNode document, boolean owned) {
        return document.has("writers") == owned
                ? document.path(owned ? "name" : "key").textValue()
                : null;
    }

    /** Reads a field that is sent as a string if it is UTF-8, and as Base64 otherwise. */
    private static byte @Nullable [] bytes(JsonNode document, String field) {
        try {
            return document.has(field)
                    ? document.path(field).asText().getBytes(StandardCharsets.UTF_8)
                    : document.path(field + "Base64").binaryValue();
        } catch (IOException e) {
            throw new UncheckedIOException("invalid Base64", e);
        }
    }

    /** Returns the key. */
    public String key() {
        return key;
    }

    /** Returns the version, for use in conditional writes. */
    public String version() {
        return version;
    }

    /** Returns the time of the write, by the writing agent's clock. */
    public Instant written() {
        return written;
    }

    /** Returns the id of the agent that wrote the entry. */
    public String owner() {
        return owner;
    }

    /**
     * Returns whether the value is included. Lists and watches omit values larger than the agent's {@code limits.value}
     * setting; read those with {@link SwarmEntries#get}.
     */
    public boolean hasValue() {
        return value != null;
    }

    /**
     * Returns the value decoded as UTF-8.
     *
     * @throws IllegalStateException if the value is not included
     */
    public String text() {
        return new String(requireValue(), StandardCharsets.UTF_8);
    }

    /**
     * Returns a copy of the value.
     *
     * @throws IllegalStateException if the value is not included
     */
    public byte[] bytes() {
        return requireValue().clone();
    }

    private byte[] requireValue() {
        if (value == null) {
            throw new IllegalStateException(
                    "the value of " + key + " is too large for lists and watches; read it with get(key)");
        }
        return value;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SwarmEntry entry
                && key.equals(entry.key)
                && version.equals(entry.version)
                && owner.equals(entry.owner)
                && Arrays.equals(value, entry.value);
    }

    @Override
    public int hashCode() {
        return key.hashCode() ^ version.hashCode();
    }

    /** Returns the key and version, but not the value, which may be secret or large. */
    @Override
    public String toString() {
        return key + " at version " + version;
    }
}

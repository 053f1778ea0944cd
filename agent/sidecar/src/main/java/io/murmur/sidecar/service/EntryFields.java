package io.murmur.sidecar.service;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.murmur.config.Tags;
import io.murmur.protocol.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The value of a service, tags or dead-member entry: a JSON object of scalar fields and tags. Unknown structures are
 * skipped, so later releases can add them.
 */
record EntryFields(Map<String, String> values, Tags tags) {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String TAGS = "tags";

    Bytes encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        try (JsonGenerator json = JSON.createGenerator(out)) {
            json.writeStartObject();
            for (Map.Entry<String, String> value : values.entrySet()) {
                json.writeStringField(value.getKey(), value.getValue());
            }
            if (!tags.isEmpty()) {
                json.writeObjectFieldStart(TAGS);
                for (Map.Entry<String, String> tag : tags.values().entrySet()) {
                    json.writeStringField(tag.getKey(), tag.getValue());
                }
                json.writeEndObject();
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory failed", e);
        }
        return Bytes.of(out.toByteArray());
    }

    /** Decodes a value, or returns null if it is malformed. Other agents' entries are untrusted input. */
    static @Nullable EntryFields read(byte[] bytes) {
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            Map<String, String> values = new TreeMap<>();
            Map<String, String> tags = new TreeMap<>();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value == JsonToken.START_OBJECT && name.equals(TAGS)) {
                    readStrings(json, tags);
                } else if (value.isScalarValue()) {
                    values.put(name, json.getText());
                } else {
                    json.skipChildren();
                }
            }
            return new EntryFields(values, new Tags(tags));
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    private static void readStrings(JsonParser json, Map<String, String> into) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (json.nextToken().isScalarValue()) {
                into.put(name, json.getText());
            } else {
                json.skipChildren();
            }
        }
    }

    /** Returns a field, or the empty string if it is absent. */
    String value(String name) {
        return values.getOrDefault(name, "");
    }
}

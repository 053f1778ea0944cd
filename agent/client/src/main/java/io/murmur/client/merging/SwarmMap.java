package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Change;
import io.murmur.client.common.Value;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A map whose fields merge independently. A field keeps concurrent values until its next write. */
public final class SwarmMap {
    private final MergingValues values;
    private final String name;

    /**
     * A field of a map.
     *
     * @param name its name
     * @param value its newest value
     * @param concurrent up to 7 older values that no later write has seen, newest first
     */
    public record Field(String name, Value value, List<Value> concurrent) {
        private static Field of(JsonNode document) {
            return new Field(
                    document.path("field").asText(),
                    Json.value(document, "value"),
                    Json.list(document.path("concurrent"), other -> Json.value(other, "value")));
        }
    }

    SwarmMap(MergingValues values, String name) {
        this.values = values;
        this.name = name;
    }

    /** Writes a field. A retry could overwrite a later value, so it is applied at most once. */
    public void put(String field, byte[] value) {
        values.write(Request.put("maps", name, "fields", field).withBody(value));
    }

    /** Writes a string as UTF-8. */
    public void put(String field, String value) {
        put(field, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Removes a field, if this agent has it. A concurrent write survives. */
    public void remove(String field) {
        values.write(Request.delete("maps", name, "fields", field).tolerating("not-found"));
    }

    /** Reads a field. Returns empty if it does not exist. */
    public Optional<Field> get(String field) {
        Request request = Request.get("maps", name, "fields", field).tolerating("not-found");
        return Json.optional(values.agent().send(request)).map(Field::of);
    }

    /** Lists the fields in order, and fetches their pages lazily. */
    public Stream<Field> list() {
        return values.agent()
                .list(Request.get("maps", name).with("limit", "250"), "fields")
                .map(Field::of);
    }

    /** Watches the map. A change may repeat what the snapshot or an earlier change showed. */
    public Watch<Change<Field>> watch() {
        return values.agent()
                .watch(new ElementChanges<>(Request.get("maps", name, "watch"), this::list, SwarmMap::change));
    }

    private static Change<Field> change(JsonNode document) {
        return document.hasNonNull("current")
                ? new Change.Put<>(Field.of(document.path("current")))
                : new Change.Delete<>(document.path("field").asText());
    }
}

package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Change;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Request;
import java.util.stream.Stream;

/** A set of strings of up to 256 bytes. An addition survives a concurrent removal. */
public final class SwarmSet {
    private final MergingValues values;
    private final String name;

    SwarmSet(MergingValues values, String name) {
        this.values = values;
        this.name = name;
    }

    /** Adds an element. */
    public void add(String element) {
        values.write(Request.put("sets", name, "elements", element));
    }

    /** Removes an element, if this agent has it. A retry could remove a later addition, so it is applied at most once. */
    public void remove(String element) {
        values.write(Request.delete("sets", name, "elements", element).tolerating("not-found"));
    }

    /** Returns whether the set contains an element. */
    public boolean contains(String element) {
        Request request = Request.get("sets", name, "elements", element).tolerating("not-found");
        return !values.agent().send(request).isMissingNode();
    }

    /** Lists the elements in order, and fetches their pages lazily. */
    public Stream<String> list() {
        return values.agent()
                .list(Request.get("sets", name).with("limit", "250"), "elements")
                .map(SwarmSet::element);
    }

    /** Watches the set. A change may repeat what the snapshot or an earlier change showed. */
    public Watch<Change<String>> watch() {
        return values.agent()
                .watch(new ElementChanges<>(Request.get("sets", name, "watch"), this::list, SwarmSet::change));
    }

    private static Change<String> change(JsonNode document) {
        String element = element(document);
        return document.path("change").asText().equals("remove")
                ? new Change.Delete<>(element)
                : new Change.Put<>(element);
    }

    private static String element(JsonNode document) {
        return document.path("element").asText();
    }
}

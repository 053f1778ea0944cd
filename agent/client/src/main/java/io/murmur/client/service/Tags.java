package io.murmur.client.service;

import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.util.List;
import java.util.Map;

/** The tags of this agent, by which lookups, events and queries select it. Immutable and thread-safe. */
public final class Tags {
    private final Connection agent;

    /** Use {@link io.murmur.client.MurmurClient#tags} instead. */
    public Tags(Connection agent) {
        this.agent = agent;
    }

    /** Returns the values by tag name. */
    public Map<String, String> get() {
        return Json.map(agent.send(Request.get("tags")).path("tags"));
    }

    /** Sets a tag, until the agent restarts or a reload changes {@code agent.tags}. */
    public void set(String tag, String value) {
        agent.send(Request.put("tags", tag).withBody(value).idempotent());
    }

    /** Sets a tag to a list, which meets a condition on any of its items. Responses show it as comma-separated text. */
    public void set(String tag, List<String> items) {
        set(tag, list(items));
    }

    static String list(List<String> items) {
        if (items.stream().anyMatch(item -> item.contains(","))) {
            throw new IllegalArgumentException("an item of a list cannot contain a comma: " + items);
        }
        return String.join(",", items);
    }

    /** Removes a tag, if it is set. */
    public void remove(String tag) {
        agent.send(Request.delete("tags", tag).tolerating("not-found").idempotent());
    }
}

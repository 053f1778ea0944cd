package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.util.OptionalLong;

/** A maximum or a minimum of the numbers that agents offer. */
public final class Extreme {
    private final MergingValues values;
    private final String kind;
    private final String name;

    Extreme(MergingValues values, String kind, String name) {
        this.values = values;
        this.kind = kind;
        this.name = name;
    }

    /** Offers a number, and returns the highest or lowest that this agent has seen. */
    public long offer(long number) {
        String body = Json.object().put("value", number).toString();
        return number(values.write(Request.post(kind, name).withBody(body).idempotent()));
    }

    /** Returns the value at this agent, or empty if it has seen no offer. */
    public OptionalLong get() {
        JsonNode found = values.agent().send(Request.get(kind, name).tolerating("not-found"));
        return found.isMissingNode() ? OptionalLong.empty() : OptionalLong.of(number(found));
    }

    /** Watches the value: the current one if there is any, then each new one. */
    public Watch<Long> watch() {
        return values.agent().watchState(Request.get(kind, name, "watch"), "value", Extreme::number);
    }

    private static long number(JsonNode document) {
        return document.path("value").asLong();
    }
}

package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.math.BigInteger;
import java.time.Duration;
import java.util.UUID;

/**
 * A counter to which any agent can add. Concurrent additions may take the sum beyond a {@code long}. Its methods then
 * return the nearest one, except {@link #getExact}.
 */
public final class SwarmCounter {
    private final MergingValues values;
    private final String name;

    SwarmCounter(MergingValues values, String name) {
        this.values = values;
        this.name = name;
    }

    /**
     * Adds an amount, and returns the value at this agent. The addition has a random id, so retries count once.
     *
     * @throws io.murmur.client.OutcomeUnknownException if a response was lost, and the agent cannot determine whether it counted
     */
    public long add(long amount) {
        return add(amount, UUID.randomUUID().toString());
    }

    /**
     * Adds an amount, unless this agent has recently counted an addition with the same id. Returns the value at this agent.
     *
     * @param id up to 256 bytes
     */
    public long add(long amount, String id) {
        return add(Request.post("counters", name), amount, id);
    }

    /** Like {@link #add(long, String)}. The counter expires after the TTL, unless an addition gives it a later deadline. */
    public long add(long amount, String id, Duration ttl) {
        return add(Request.post("counters", name).with("ttl", ttl.toMillis() + "ms"), amount, id);
    }

    private long add(Request post, long amount, String id) {
        String body = Json.object().put("amount", amount).put("id", id).toString();
        return nearest(values.write(post.withBody(body).withEffect(Request.Effect.COUNTED)));
    }

    /** Returns the value at this agent. */
    public long get() {
        return nearest(read());
    }

    /** Returns the value at this agent, even beyond the range of a {@code long}. */
    public BigInteger getExact() {
        return read().path("value").bigIntegerValue();
    }

    /** Deletes the counter, and returns its last value at this agent. It is applied at most once. */
    public long delete() {
        return nearest(values.write(Request.delete("counters", name)));
    }

    private JsonNode read() {
        return values.agent().send(Request.get("counters", name));
    }

    /** Watches the value: the current one, then each new one. Additions in quick succession appear as one. */
    public Watch<Long> watch() {
        return values.agent().watchState(Request.get("counters", name, "watch"), "value", SwarmCounter::nearest);
    }

    private static long nearest(JsonNode document) {
        JsonNode value = document.path("value");
        if (value.canConvertToLong()) {
            return value.asLong();
        }
        return value.bigIntegerValue().signum() < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
}

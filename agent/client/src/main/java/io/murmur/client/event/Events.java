package io.murmur.client.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** One-off broadcasts. Each running agent receives an event at most once. Immutable and thread-safe. */
public final class Events {
    private final Connection agent;
    private final Audience audience;

    /** Use {@link io.murmur.client.MurmurClient#events} instead. */
    public Events(Connection agent) {
        this(agent, Audience.ALL);
    }

    private Events(Connection agent, Audience audience) {
        this.agent = agent;
        this.audience = audience;
    }

    /** Returns a view that sends only to the agents in a zone and its subzones. */
    public Events inZone(String zone) {
        return new Events(agent, audience.inZone(zone));
    }

    /** Returns a view that sends only to the agents that also meet a tag condition, such as {@code role=web}. */
    public Events where(String condition) {
        return new Events(agent, audience.where(condition));
    }

    /** Sends an event with a payload of up to 512 bytes. */
    public void send(String name, byte[] payload) {
        agent.send(audience.post("events", name, payload));
    }

    /** Sends an event with a string as UTF-8. */
    public void send(String name, String payload) {
        send(name, payload.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Watches the events that reach this agent from now on. Each is delivered once, even across reconnects.
     *
     * @param name their name; empty for all events
     */
    public Watch<Delivery> watch(String name) {
        return agent.watch(new Arrivals<>(Request.get("events").with("name", name), Events::delivery));
    }

    private static Optional<Delivery> delivery(ServerEvent event) {
        if (!event.name().equals("event")) {
            return event.name().equals("reset") ? Optional.of(new Delivery.Gap()) : Optional.empty();
        }
        JsonNode data = event.data();
        return Optional.of(new Delivery.Event(
                data.path("name").asText(),
                Json.value(data, "payload"),
                data.path("owner").asText(),
                Json.instant(data.path("sentMillis"))));
    }
}

package io.murmur.client.event;

import io.murmur.client.internal.Request;
import java.util.List;
import java.util.stream.Stream;

/** The agents that an event or query is for. An empty zone means all. */
record Audience(String zone, List<String> conditions) {
    static final Audience ALL = new Audience("", List.of());

    Audience inZone(String name) {
        return new Audience(name, conditions);
    }

    Audience where(String condition) {
        return new Audience(
                zone, Stream.concat(conditions.stream(), Stream.of(condition)).toList());
    }

    Request post(String route, String name, byte[] payload) {
        return Request.post(route, name).with("zone", zone).where(conditions).withBody(payload);
    }
}

package io.murmur.client.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.client.internal.Json;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A service instance to register, with its optional id, address, tags and health check. Immutable. */
public final class Registration {
    private final String name;
    private final ObjectNode document;

    private Registration(String name, ObjectNode document) {
        this.name = name;
        this.document = document;
    }

    /**
     * Returns an instance at the agent's address, which is healthy while the agent is alive.
     *
     * @param name a DNS label
     */
    public static Registration of(String name, int port) {
        return new Registration(name, Json.object().put("port", port));
    }

    /** Sets the id that distinguishes instances of one service at the same agent. */
    public Registration withId(String id) {
        return with(next -> next.put("id", id));
    }

    /** Sets the IP address. */
    public Registration withAddress(String address) {
        return with(next -> next.put("address", address));
    }

    /** Adds a tag. */
    public Registration withTag(String tag, String value) {
        return with(next -> next.withObjectProperty("tags").put(tag, value));
    }

    /** Adds a tag that is a list. */
    public Registration withTag(String tag, List<String> items) {
        return withTag(tag, Tags.list(items));
    }

    /** Makes the instance healthy for this long after each {@link Services#heartbeat}. */
    public Registration withTtl(Duration ttl) {
        return with(next -> next.putObject("check").put("ttl", Json.text(ttl)));
    }

    /** Makes the instance healthy while a URL responds with a status from 200 to 299. */
    public Registration withHttpCheck(String url, Duration interval) {
        return with(next -> next.putObject("check").put("http", url).put("every", Json.text(interval)));
    }

    /** Makes the instance healthy while {@code host:port} accepts connections. */
    public Registration withTcpCheck(String address, Duration interval) {
        return with(next -> next.putObject("check").put("tcp", address).put("every", Json.text(interval)));
    }

    private Registration with(Consumer<ObjectNode> change) {
        ObjectNode next = document.deepCopy();
        change.accept(next);
        return new Registration(name, next);
    }

    String name() {
        return name;
    }

    String id() {
        return document.path("id").asText();
    }

    String body() {
        return document.toString();
    }
}

package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A blocking reader of server-sent events. */
public final class Events implements AutoCloseable {
    private final InputStream stream;
    private final BufferedReader lines;
    private final HttpRequest request;

    /** One event. */
    public record Event(String name, String id, String data) {}

    Events(HttpClient http, HttpRequest.Builder request, @Nullable String lastId)
            throws IOException, InterruptedException {
        if (lastId != null) {
            request.header("Last-Event-ID", lastId);
        }
        this.request = request.GET().build();
        stream = http.send(this.request, BodyHandlers.ofInputStream()).body();
        lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
    }

    public Event next() throws IOException {
        String name = field("event: ");
        String id = field("id: ");
        String data = field("data: ");
        lines.readLine();
        Event event = new Event(name, id, data);
        Contract.check(request, event);
        return event;
    }

    /** Asserts the name of the next event, and returns its data. */
    public <T> T next(String name, Class<T> type) throws IOException {
        Event event = next();
        assertEquals(name, event.name(), event.data());
        return Json.read(event.data(), type);
    }

    private String field(String prefix) throws IOException {
        String line = lines.readLine();
        while (line != null && line.startsWith(":")) { // a heartbeat, and its empty line
            lines.readLine();
            line = lines.readLine();
        }
        assertTrue(line != null && line.startsWith(prefix), "expected " + prefix + ", got " + line);
        return String.valueOf(line).substring(prefix.length());
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}

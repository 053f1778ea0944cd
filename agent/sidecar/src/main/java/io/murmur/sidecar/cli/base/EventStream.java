package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.api.http.Json;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Reads the server-sent events of a watch. */
public final class EventStream {
    private EventStream() {}

    /** A server-sent event. */
    public record Event(String type, String id, String data) {
        /** Returns the data, an object with fields, with the id for {@code --since} as its last. */
        public String json() {
            return data.substring(0, data.length() - 1) + ",\"id\":" + Json.text(id) + "}";
        }
    }

    /** Receives the events of a stream. */
    @FunctionalInterface
    public interface Handler {
        /** Handles an event, and returns whether it counts towards the limit. */
        boolean onEvent(String type, String data);
    }

    /**
     * Passes events to a handler until {@code limit} of them have counted, then closes the stream.
     *
     * @throws Failure if the stream ends or breaks before that
     */
    public static void follow(InputStream stream, long limit, Handler handler) throws IOException {
        followWithIds(stream, limit, event -> handler.onEvent(event.type, event.data));
    }

    /** As {@link #follow}, for a stream that can be resumed. */
    public static void followWithIds(InputStream stream, long limit, Predicate<Event> handler) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            long remaining = limit;
            while (remaining > 0) {
                remaining -= handler.test(next(lines)) ? 1 : 0;
            }
        } catch (IOException e) { // an agent that stops just closes the connection
            throw new Failure(
                    Failure.UNREACHABLE,
                    "the agent closed the watch; it may have stopped or lack entries, see `murmur health`");
        }
    }

    /** Returns the next complete event. A connection may be closed in the middle of one. */
    public static Event next(BufferedReader lines) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] field = line.split(": ", 2);
            if (field.length == 2) {
                fields.put(field[0], field[1]);
            } else if (line.isEmpty() && fields.containsKey("data")) {
                return new Event(fields.getOrDefault("event", ""), fields.getOrDefault("id", ""), fields.get("data"));
            }
        }
        throw new EOFException();
    }
}

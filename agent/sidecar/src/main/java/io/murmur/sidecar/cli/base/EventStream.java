package io.murmur.sidecar.cli.base;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Reads the server-sent events of a watch. */
public final class EventStream {
    private static final String EVENT = "event: ";
    private static final String DATA = "data: ";

    private EventStream() {}

    /** Receives the events of a stream. */
    @FunctionalInterface
    public interface Handler {
        /** Handles an event, and returns whether it counts towards the limit. */
        boolean onEvent(String type, String data);
    }

    /** Passes events to a handler until {@code limit} of them have counted or the stream ends, then closes the stream. */
    public static void follow(InputStream stream, long limit, Handler handler) throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            String type = "";
            long remaining = limit;
            String line;
            while (remaining > 0 && (line = lines.readLine()) != null) {
                if (line.startsWith(EVENT)) {
                    type = line.substring(EVENT.length());
                } else if (line.startsWith(DATA) && handler.onEvent(type, line.substring(DATA.length()))) {
                    remaining--;
                }
            }
        }
    }
}

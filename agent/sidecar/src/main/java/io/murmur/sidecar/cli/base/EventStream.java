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

    /**
     * Passes events to a handler until {@code limit} of them have counted, then closes the stream.
     *
     * @throws Failure if the stream ends or breaks before that
     */
    public static void follow(InputStream stream, long limit, Handler handler) throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            String type = "";
            long remaining = limit;
            while (remaining > 0) {
                String line = nextLine(lines);
                if (line.startsWith(EVENT)) {
                    type = line.substring(EVENT.length());
                } else if (line.startsWith(DATA) && handler.onEvent(type, line.substring(DATA.length()))) {
                    remaining--;
                }
            }
        }
    }

    private static String nextLine(BufferedReader lines) {
        String line;
        try {
            line = lines.readLine();
        } catch (IOException e) {
            line = null; // an agent that stops just closes the connection
        }
        if (line == null) {
            throw new Failure(Failure.UNREACHABLE, "the agent closed the watch; it may have stopped");
        }
        return line;
    }
}

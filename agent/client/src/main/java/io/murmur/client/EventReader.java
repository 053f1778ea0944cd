package io.murmur.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses server-sent events. Another thread may close it during a read, so it avoids the JDK's readers, whose
 * {@code close} waits for a blocked {@code read}.
 */
final class EventReader implements AutoCloseable {
    private final InputStream connection;
    private final InputStream buffered;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    /** An event whose data is not parsed yet. */
    record Frame(String name, String id, String data) {}

    /** @param idleTimeout how long a read may block before the connection is closed; zero for no limit */
    EventReader(InputStream connection, Duration idleTimeout) {
        this.connection = connection;
        this.buffered = new BufferedInputStream(idleTimeout.isZero() ? connection : closingAfter(idleTimeout));
    }

    private InputStream closingAfter(Duration idleTimeout) {
        return new FilterInputStream(connection) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                CompletableFuture<Boolean> read = new CompletableFuture<>();
                var unused = read.completeOnTimeout(false, idleTimeout.toNanos(), TimeUnit.NANOSECONDS)
                        .thenAccept(inTime -> {
                            if (!inTime) {
                                EventReader.this.close();
                            }
                        });
                try {
                    return super.read(bytes, offset, length);
                } finally {
                    read.complete(true);
                }
            }
        };
    }

    /** Blocks until the next event. Returns null at the end of the stream, discarding any incomplete event. */
    @Nullable
    Frame next() throws IOException {
        String name = "";
        String id = "";
        String data = "";
        for (String line = line(); line != null; line = line()) {
            int colon = line.indexOf(':');
            String field = colon < 0 ? line : line.substring(0, colon);
            String value = colon < 0 ? "" : line.substring(colon + 1).replaceFirst("^ ", "");
            switch (field) {
                case "event" -> name = value;
                case "id" -> id = value;
                case "data" -> data = data.isEmpty() ? value : data + "\n" + value;
                default -> {
                    // a comment, or a field added by a later release
                }
            }
            if (line.isEmpty() && !name.isEmpty()) {
                return new Frame(name, id, data);
            }
        }
        return null;
    }

    private @Nullable String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = buffered.read(); next >= 0; next = buffered.read()) {
            if (next == '\n') {
                return line.toString(StandardCharsets.UTF_8);
            }
            if (next != '\r') {
                line.write(next);
            }
        }
        return null;
    }

    /** Returns a future that completes when this is closed. Cancelling it closes this. */
    CompletableFuture<?> closed() {
        var unused = closed.whenComplete((result, cancellation) -> close());
        return closed;
    }

    @Override
    public void close() {
        closed.complete(true);
        try {
            connection.close();
        } catch (IOException e) {
            // the connection is being discarded anyway
        }
    }
}

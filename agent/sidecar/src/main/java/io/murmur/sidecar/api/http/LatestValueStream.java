package io.murmur.sidecar.api.http;

import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams one value as server-sent events: first its current state, then every change. A slow client skips to the latest state.
 * Runs on the connection's event loop.
 */
public final class LatestValueStream implements ChangeStream {
    private final EventStream stream;
    private final String event;
    private final Supplier<@Nullable Snapshot> source;
    private @Nullable Object lastKey;
    private @Nullable Future<?> refresh;

    /**
     * The value at one instant.
     *
     * @param document the data of the event
     * @param key compared by {@code equals}; an event is sent only if it differs from the key of the previous event
     * @param refreshNanos the delay after which the value is read again without a notification; negative for never
     */
    public record Snapshot(Object document, Object key, long refreshNanos) {
        /** Creates a snapshot that is valid until the next notification. */
        public Snapshot(Object document, Object key) {
            this(document, key, -1);
        }
    }

    private LatestValueStream(EventStream stream, String event, Supplier<@Nullable Snapshot> source) {
        this.stream = stream;
        this.event = event;
        this.source = source;
    }

    /**
     * Returns a response that streams a value until the connection closes.
     *
     * @param event the name of the events
     * @param subscribe adds a listener, which any thread may run when the value may have changed
     * @param unsubscribe removes that listener
     * @param source reads the value on the event loop, so it must not block; returns null while there is no value
     */
    public static ApiResponse response(
            String event,
            long heartbeatNanos,
            Consumer<Runnable> subscribe,
            Consumer<Runnable> unsubscribe,
            Supplier<@Nullable Snapshot> source) {
        return ApiResponse.stream(channel -> {
            EventStream stream = new EventStream(channel);
            LatestValueStream values = new LatestValueStream(stream, event, source);
            Runnable listener = stream.coalescing(values::drain);
            subscribe.accept(listener);
            stream.start(heartbeatNanos, () -> {
                unsubscribe.accept(listener);
                values.cancelRefresh();
            });
            values.drain();
            stream.flush(); // the client waits for the headers, even if there is no value yet
            return values;
        });
    }

    @Override
    public void drain() {
        Snapshot snapshot = stream.isWritable() ? source.get() : null;
        if (snapshot == null) {
            return;
        }
        if (!snapshot.key().equals(lastKey)) {
            lastKey = snapshot.key();
            stream.send(event, snapshot.document());
            stream.flush();
        }
        cancelRefresh();
        if (snapshot.refreshNanos() >= 0) {
            refresh = stream.channel().eventLoop().schedule(this::drain, snapshot.refreshNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void cancelRefresh() {
        if (refresh != null) {
            refresh.cancel(false);
        }
    }
}

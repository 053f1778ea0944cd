package io.murmur.client.internal;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Converts the server-sent events of one API endpoint into application events. A decoder may send requests: if one fails
 * temporarily, the watch reconnects.
 *
 * @param <T> the type of the application events
 */
public interface WatchDecoder<T> {
    /** Returns the path and query string of the endpoint. */
    String path();

    /** Converts an event. Returns null to skip it. */
    @Nullable
    T decode(ServerEvent event);

    /** Returns the position to start from if the watch has none to resume from. Empty means the present. */
    default String start() {
        return "";
    }

    /** Returns whether opening the watch consumes its first event, {@code ready}, after which nothing is missed. */
    default boolean awaitsReady() {
        return false;
    }

    /** Is called with a future that completes when the new connection is closed. Cancelling it closes the connection. */
    default void attach(CompletableFuture<?> connection) {}

    /** Is called before the first event of each connection. */
    default void onConnect() {}

    /** Returns an application event to deliver before the next event is read, or null for none. */
    default @Nullable T poll() {
        return null;
    }

    /** Returns the event to deliver when the connection is lost, or null for none. */
    default @Nullable T onDisconnect() {
        return null;
    }
}

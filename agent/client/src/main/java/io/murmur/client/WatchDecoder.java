package io.murmur.client;

import org.jspecify.annotations.Nullable;

/**
 * Converts the server-sent events of one API endpoint into application events.
 *
 * @param <T> the type of the application events
 */
interface WatchDecoder<T> {
    /** Returns the path and query string of the endpoint. */
    String path();

    /** Converts an event. Returns null to skip it. */
    @Nullable
    T decode(ServerEvent event);

    /** Returns the event to deliver when the connection is lost, or null for none. */
    default @Nullable T onDisconnect() {
        return null;
    }
}

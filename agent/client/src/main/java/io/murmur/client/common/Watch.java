package io.murmur.client.common;

/**
 * A stream of events from the agent. Iterating blocks until the next one, and ends when another thread closes the watch.
 * If the connection is lost, the watch reconnects indefinitely. It throws if its thread is interrupted, or if the agent
 * permanently rejects a reconnect. Only one thread may iterate at a time.
 *
 * @param <T> the type of the events
 */
public interface Watch<T> extends Iterable<T>, AutoCloseable {
    /** Returns the W3C trace context of the event that iteration returned last; empty if it is not traced. */
    default String traceparent() {
        return "";
    }

    /** Closes the watch, which ends any loop over it. Any thread may call this. */
    @Override
    void close();
}

package io.murmur.sidecar.api.http;

/** A streaming response that writes to a connection until it closes. */
public interface ChangeStream {
    /** Writes pending data while the connection is writable. Runs on its event loop. */
    void drain();

    /** Writes a last event before the stream is ended because the agent lacks entries. Runs on its event loop. */
    default void onIncomplete() {}
}

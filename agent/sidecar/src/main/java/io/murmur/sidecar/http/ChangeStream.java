package io.murmur.sidecar.http;

/** Sends changes to a connection until it ends. */
public interface ChangeStream {
    /** Sends as much as the connection takes, on its loop. */
    void drain();
}

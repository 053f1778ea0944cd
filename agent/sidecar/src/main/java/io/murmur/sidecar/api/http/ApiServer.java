package io.murmur.sidecar.api.http;

import java.net.InetSocketAddress;

/** Serves requests on one address. */
public final class ApiServer implements AutoCloseable {
    private final RequestThreads threads;
    private final Listener listener;

    ApiServer(RequestThreads threads, Listener listener) {
        this.threads = threads;
        this.listener = listener;
    }

    /** Returns the address of the TCP socket. */
    public InetSocketAddress bound() {
        return listener.bound();
    }

    @Override
    public void close() {
        listener.stopAccepting();
        threads.close();
        listener.close();
    }
}

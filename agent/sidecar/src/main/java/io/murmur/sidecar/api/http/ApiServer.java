package io.murmur.sidecar.api.http;

import java.net.InetSocketAddress;

/** Serves requests on one address. */
public final class ApiServer implements AutoCloseable {
    private final ServerContext context;
    private final Listener listener;

    ApiServer(ServerContext context, Listener listener) {
        this.context = context;
        this.listener = listener;
    }

    /** Returns the address of the TCP socket. */
    public InetSocketAddress bound() {
        return listener.bound();
    }

    /** Lets the agent's own page write without a token. Only {@code murmur dev} does this, so it is no setting. */
    public void enableDevelopment() {
        context.guard().enableDevelopment();
    }

    @Override
    public void close() {
        listener.stopAccepting();
        context.threads().close();
        listener.close();
    }
}

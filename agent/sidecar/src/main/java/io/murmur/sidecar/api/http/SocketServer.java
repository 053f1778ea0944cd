package io.murmur.sidecar.api.http;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/** Serves requests on a Unix socket. */
final class SocketServer implements AutoCloseable {
    private final SocketFile file;
    private final ApiServer server;

    private SocketServer(SocketFile file, ApiServer server) {
        this.file = file;
        this.server = server;
    }

    /**
     * Starts the server.
     *
     * @param permissions those of the socket file; write permission grants access to the API
     * @throws IllegalArgumentException if the file cannot be used
     */
    static SocketServer start(Path path, Set<PosixFilePermission> permissions, ServerContext context)
            throws InterruptedException {
        SocketFile file = new SocketFile(path);
        try (SocketPath hidden = file.prepare()) {
            Listener listener = new Listener("api.socket", hidden.address(), context);
            SocketServer server = new SocketServer(file, new ApiServer(context, listener));
            try {
                file.publish(permissions);
                return server;
            } catch (IOException e) {
                server.close();
                throw e;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("api.socket: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        file.remove();
        server.close();
    }
}

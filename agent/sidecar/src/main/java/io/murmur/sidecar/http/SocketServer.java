package io.murmur.sidecar.http;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/** Answers requests at a Unix socket. */
final class SocketServer implements AutoCloseable {
    private final SocketFile file;
    private final ApiServer server;

    private SocketServer(SocketFile file, ApiServer server) {
        this.file = file;
        this.server = server;
    }

    /**
     * Starts to answer.
     *
     * @param users the permissions of the file: those that may write it may use the API
     * @throws IllegalArgumentException if the file cannot be used
     */
    static SocketServer start(Path place, Set<PosixFilePermission> users, ServerContext service)
            throws InterruptedException {
        SocketFile file = new SocketFile(place);
        try {
            Listener listener = new Listener("api.socket", file.begin(), service);
            SocketServer server = new SocketServer(file, new ApiServer(service.answering(), listener));
            try {
                file.publish(users);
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

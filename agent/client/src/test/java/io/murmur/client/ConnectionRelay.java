package io.murmur.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A loopback TCP proxy between a client and its agent that can cut their connections. */
final class ConnectionRelay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final int agent;

    /** @param agent the agent's API port */
    ConnectionRelay(int agent) throws IOException {
        this.agent = agent;
        Thread.ofVirtual().start(this::accept);
    }

    MurmurClient client() {
        return MurmurClient.at("127.0.0.1:" + server.getLocalPort());
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                open.add(client);
                Thread.ofVirtual().start(() -> connect(client));
            } catch (IOException e) {
                // the relay is closed
            }
        }
    }

    private void connect(Socket client) {
        try (client;
                Socket api = new Socket(InetAddress.getLoopbackAddress(), agent)) {
            open.add(api);
            Thread.ofVirtual().start(() -> forward(client, api));
            forward(api, client);
        } catch (IOException e) {
            // the agent is down
        }
    }

    private void forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // the connection was cut
        }
        open.remove(from);
        open.remove(to);
    }

    /** Closes all open connections. New ones are still accepted. */
    void cut() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}

package io.murmur.protocol.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A loopback TCP proxy between a client and its agent that can cut their connections, or lose their data. */
public final class TcpRelay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean losesResponse = new AtomicBoolean();
    private final int agent;
    private volatile boolean refuses;
    private volatile boolean isSilent;

    /** Forwards connections to a port of an agent. */
    public TcpRelay(int agent) throws IOException {
        this.agent = agent;
        Thread.ofVirtual().start(this::accept);
    }

    public int port() {
        return server.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                open.add(client);
                if (refuses) {
                    client.close();
                    continue;
                }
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
            Thread.ofVirtual().start(() -> forward(client, api, () -> false));
            forward(api, client, () -> losesResponse.getAndSet(false));
        } catch (IOException e) {
            // the agent is down
        }
    }

    private void forward(Socket from, Socket to, BooleanSupplier cuts) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[8192];
            int length = from.getInputStream().read(buffer);
            for (;
                    length >= 0 && !cuts.getAsBoolean();
                    length = from.getInputStream().read(buffer)) {
                if (!isSilent && !silenced.contains(to)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException e) {
            // the connection was cut
        }
        open.remove(from);
        open.remove(to);
    }

    /** Closes all open connections. New ones are still accepted. */
    public void cut() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    /** Cuts the connection on which the agent next responds, after it has applied the request. */
    public void loseNextResponse() {
        losesResponse.set(true);
    }

    /** Cuts all connections, including new ones, while an action runs. */
    public void cutDuring(Runnable action) throws IOException {
        refuses = true;
        cut();
        action.run();
        refuses = false;
    }

    /** Starts or stops discarding all data, which leaves the connections open. */
    public void setSilent(boolean silent) {
        isSilent = silent;
    }

    /** Discards all further data on the open connections. New ones work. */
    public void silenceOpenConnections() {
        silenced.addAll(open);
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}

package io.murmur.ledger.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Forwards loopback TCP connections to a port, and breaks one just as its server responds. */
final class CuttingRelay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicBoolean armed = new AtomicBoolean();

    CuttingRelay(int target) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> connect(client, target));
                }
            } catch (IOException _) {
                // The relay is closed.
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    void cutAtNextAnswer() {
        armed.set(true);
    }

    private void connect(Socket client, int target) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            Thread.startVirtualThread(() -> pass(client, server, () -> false));
            pass(server, client, () -> armed.getAndSet(false));
        } catch (IOException _) {
            // The client sees its connection close.
        }
    }

    private static void pass(Socket from, Socket to, BooleanSupplier cuts) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[1 << 14];
            int count;
            while ((count = from.getInputStream().read(bytes)) >= 0 && !cuts.getAsBoolean()) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException _) {
            // The other direction has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

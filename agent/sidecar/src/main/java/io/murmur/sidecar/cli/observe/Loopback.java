package io.murmur.sidecar.cli.observe;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Free addresses on loopback, and HTTP requests to them. */
public final class Loopback {
    static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private static final int TIMEOUT_MILLIS = 5_000;

    /** Above Linux's ephemeral ports, so that no other socket gets one before the program binds it. */
    private static final int FIRST_PORT = 61_000;

    private static final int PORTS = 65_536 - FIRST_PORT;

    private static int offset = ThreadLocalRandom.current().nextInt(PORTS);

    private Loopback() {}

    /** Returns a TCP port that is free, and that no recent call has returned. */
    public static synchronized int freePort() throws IOException {
        for (int i = 0; i < PORTS; i++) {
            offset = (offset + 1) % PORTS;
            try {
                requireFree(FIRST_PORT + offset);
                return FIRST_PORT + offset;
            } catch (BindException _) {
                // try the next
            }
        }
        throw new BindException("no port from " + FIRST_PORT + " is free on " + HOST.getHostAddress());
    }

    public static void requireFree(int port) throws IOException {
        new ServerSocket(port, 1, HOST).close();
    }

    /** Returns {@code host:port} with a free port. */
    static String freeAddress() throws IOException {
        return HOST.getHostAddress() + ":" + freePort();
    }

    /** Returns the body of a successful response; empty after any failure. */
    static Optional<String> get(String url) {
        try {
            return Optional.of(body(open(url)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static void postJson(String url, String json) throws IOException {
        HttpURLConnection connection = open(url);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
            out.write(json.getBytes(StandardCharsets.UTF_8));
        }
        var _ = body(connection);
    }

    private static HttpURLConnection open(String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection;
    }

    private static String body(HttpURLConnection connection) throws IOException {
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            connection.disconnect();
        }
    }
}

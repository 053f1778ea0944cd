package io.murmur.sidecar.cli.observe;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Free addresses on loopback, and HTTP requests to them. */
final class Loopback {
    static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private static final int TIMEOUT_MILLIS = 5_000;

    private final Set<Integer> taken = new HashSet<>();

    /** Returns a TCP port that is free, and that no earlier call has returned. */
    int freePort() throws IOException {
        while (true) {
            try (ServerSocket socket = new ServerSocket(0, 1, HOST)) {
                if (taken.add(socket.getLocalPort())) {
                    return socket.getLocalPort();
                }
            }
        }
    }

    /** Returns {@code host:port} with a free port. */
    String freeAddress() throws IOException {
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

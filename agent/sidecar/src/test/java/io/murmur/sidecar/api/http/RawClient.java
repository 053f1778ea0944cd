package io.murmur.sidecar.api.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A minimal HTTP client that sends raw bytes. */
final class RawClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;

    /** A response: its status line, headers and body. */
    record Reply(String status, List<String> headers, String body) {
        int code() {
            return Integer.parseInt(status.split(" ", -1)[1]);
        }

        /** Returns the value of a header, or an empty string. */
        String header(String name) {
            String prefix = name.toLowerCase(Locale.ROOT) + ": ";
            return headers.stream()
                    .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .findFirst()
                    .orElse("");
        }
    }

    RawClient(InetSocketAddress api) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), api.getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }

    /** Sends text, one byte per character. */
    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
    }

    /** Reads the next response. Without a {@code Content-Length}, its body extends to the end of the stream. */
    Reply reply(boolean head) throws IOException {
        String status = line();
        List<String> headers = new ArrayList<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            headers.add(line);
        }
        Reply bare = new Reply(status, headers, "");
        boolean empty = head || bare.code() < 200 || bare.code() == 204;
        String length = bare.header("Content-Length");
        byte[] body = empty
                ? new byte[0]
                : length.isEmpty()
                        ? socket.getInputStream().readAllBytes()
                        : socket.getInputStream().readNBytes(Integer.parseInt(length));
        return new Reply(status, headers, new String(body, StandardCharsets.UTF_8));
    }

    Reply reply() throws IOException {
        return reply(false);
    }

    /** Reads a line, without its terminator. */
    String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        InputStream in = socket.getInputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the connection ended after \"" + line + "\"");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
    }

    /** Reads until the peer closes the connection. */
    String readToEnd() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    /** Half-closes the connection. */
    void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Blocks for the next byte, and returns whether the stream has ended instead. */
    boolean ended() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

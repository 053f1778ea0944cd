package io.murmur.sidecar.http;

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

/** A client that writes bytes and reads answers, and knows no more of HTTP than a test needs. */
final class Wire implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 10_000;

    private final Socket socket;

    /** What came back: the first line, the headers and the body, taken apart where the answer says that it ends. */
    record Reply(String status, List<String> headers, String body) {
        int code() {
            return Integer.parseInt(status.split(" ", -1)[1]);
        }

        /** The value of a header; empty where there is none. */
        String header(String name) {
            String begins = name.toLowerCase(Locale.ROOT) + ": ";
            return headers.stream()
                    .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(begins))
                    .map(line -> line.substring(begins.length()))
                    .findFirst()
                    .orElse("");
        }
    }

    Wire(InetSocketAddress api) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), api.getPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    /** Sends text, a byte for each character. */
    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
    }

    /** The next answer with a length, or what came until the connection ended. */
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

    /** Up to the end of a line, without it. */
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

    /** All that comes until the peer ends the connection. */
    String toItsEnd() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    /** Tells the peer that nothing more will be sent. */
    void finish() throws IOException {
        socket.shutdownOutput();
    }

    /** Whether the peer has ended the connection, once it has sent nothing more. */
    boolean ended() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

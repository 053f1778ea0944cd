package io.murmur.sidecar.feature.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Frame;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A client of {@code murmur-calls/1} with its own codec, over any connection. */
public final class FrameClient implements AutoCloseable {
    public static final int CALL = 1;
    public static final int CANCEL = 2;
    public static final int RESPONSE = 3;
    public static final int FAILURE = 4;
    public static final int READY = 5;
    public static final int PART = 6;
    public static final int CREDIT = 7;
    public static final int STREAM = 8;
    public static final int MOVE = 10;

    private final DataInputStream in;
    private final OutputStream out;

    /** The worker's, or 0. */
    long id;

    FrameClient(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = out;
    }

    static FrameClient of(Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        return new FrameClient(socket.getInputStream(), socket.getOutputStream());
    }

    static FrameClient to(Sidecar agent) throws IOException {
        return of(new Socket(
                InetAddress.getLoopbackAddress(), Requests.to(agent).address().getPort()));
    }

    /** Returns a connection that is ready for frames. */
    public static FrameClient open(Sidecar agent, String query) throws IOException {
        return open(Requests.to(agent).address(), query);
    }

    public static FrameClient open(InetSocketAddress api, String query) throws IOException {
        FrameClient client = of(new Socket(api.getAddress(), api.getPort()));
        assertEquals(101, client.upgrade(query, ""));
        return client;
    }

    /** Returns the status, after the first frame if it is 101. */
    int upgrade(String query, String token) throws IOException {
        send("POST /v1/call-channels" + query + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n")
                + "Connection: upgrade\r\nUpgrade: murmur-calls/1\r\n\r\n");
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        int status = Integer.parseInt(head.substring(9, 12));
        if (status == 101) {
            Frame ready = read();
            assertEquals(READY, ready.kind());
            id = ready.id();
        }
        return status;
    }

    /** Sends one byte for each character. */
    void send(String bytes) throws IOException {
        out.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    public void send(int kind, long id, String body, String... texts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream frame = new DataOutputStream(bytes);
        frame.writeInt(10
                + body.length()
                + Stream.of(texts).mapToInt(text -> 2 + text.length()).sum());
        frame.writeByte(kind);
        frame.writeLong(id);
        frame.writeByte(texts.length);
        for (String text : texts) {
            frame.writeUTF(text);
        }
        frame.writeBytes(body);
        out.write(bytes.toByteArray());
    }

    /** Returns the next frame that is not a heartbeat, and asserts its kind. */
    public Frame next(int kind) throws IOException {
        Frame frame = read();
        while (frame.kind() == READY) {
            frame = read();
        }
        assertEquals(kind, frame.kind(), body(frame));
        return frame;
    }

    static String body(Frame frame) {
        return new String(frame.body().toArray(), StandardCharsets.UTF_8);
    }

    void skip(int bytes) throws IOException {
        in.skipNBytes(bytes);
    }

    Frame read() throws IOException {
        var frame = new DataInputStream(new ByteArrayInputStream(in.readNBytes(in.readInt())));
        int kind = frame.readUnsignedByte();
        long id = frame.readLong();
        List<String> texts = new ArrayList<>();
        for (int left = frame.readUnsignedByte(); left > 0; left--) {
            texts.add(frame.readUTF());
        }
        return new Frame(kind, id, texts, Bytes.of(frame.readAllBytes()));
    }

    /** Blocks until the agent closes the connection. */
    void awaitEnd() throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

package io.murmur.client;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the agent that carries many calls as frames. A platform thread writes them, so that they share system
 * calls, and because an interrupt of a virtual thread that writes would close the socket.
 */
final class CallChannel implements AutoCloseable {
    static final int CALL = 1;
    static final int CANCEL = 2;
    static final int RESPONSE = 3;
    static final int FAILURE = 4;
    static final int READY = 5;
    static final int PART = 6;
    static final int CREDIT = 7;
    static final int STREAM = 8;
    static final int MOVE = 10;

    /** A sender stops once its parts without credit cost this much. */
    static final int WINDOW = 16_384;

    /** What a part costs besides its length. */
    static final int PART_COST = 64;

    static final int BODY_BYTES_MAX = 1 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    /** The kind, the id and the number of texts. */
    private static final int HEADER_BYTES = 10;

    /** The agent's first frame. */
    final Frame ready;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final BlockingQueue<Frame> outbox = new LinkedBlockingQueue<>();
    private final Thread writer =
            Thread.ofPlatform().daemon().name("murmur-calls-out").unstarted(this::write);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Frame(int kind, long id, List<String> texts, byte[] body) {}

    /** Where a channel leads. Clients with equal ones share their channel. */
    record Target(String base, SSLContext trust, @Nullable String token) {}

    private CallChannel(Socket socket, AgentRequests agent, String path) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
        upgrade(agent, path);
        ready = read();
    }

    /** Connects. No call has been sent if this throws. */
    static CallChannel open(AgentRequests agent, String path) {
        Socket plain = new Socket(Proxy.NO_PROXY);
        try {
            CallChannel channel = new CallChannel(connect(plain, agent.target()), agent, path);
            channel.socket.setSoTimeout(Math.clamp(agent.idleTimeout().toMillis(), 0, Integer.MAX_VALUE));
            channel.writer.start();
            return channel;
        } catch (SSLHandshakeException e) {
            close(plain);
            throw agent.unreachable(e);
        } catch (IOException e) {
            close(plain);
            throw agent.unreachable((IOException) new ConnectException().initCause(e));
        } catch (RuntimeException e) {
            close(plain);
            throw e;
        }
    }

    private static Socket connect(Socket plain, Target target) throws IOException {
        URI base = URI.create(target.base);
        boolean secure = base.getScheme().equals("https");
        int port = base.getPort() >= 0 ? base.getPort() : secure ? 443 : 80;
        int timeoutMillis = (int) AgentRequests.TIMEOUT.toMillis();
        plain.connect(new InetSocketAddress(base.getHost(), port), timeoutMillis);
        plain.setSoTimeout(timeoutMillis);
        plain.setTcpNoDelay(true);
        if (!secure) {
            return plain;
        }
        String host = base.getHost().replaceAll("[\\[\\]]", "");
        SSLSocket tls = (SSLSocket) target.trust.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return tls;
    }

    private void upgrade(AgentRequests agent, String path) throws IOException {
        Target target = agent.target();
        URI base = URI.create(target.base);
        out.writeBytes("POST " + base.getRawPath() + path + " HTTP/1.1\r\nHost: " + base.getRawAuthority()
                + (target.token == null ? "" : "\r\nAuthorization: Bearer " + target.token)
                + "\r\nConnection: upgrade\r\nUpgrade: murmur-calls/1\r\nContent-Length: 0\r\n\r\n");
        out.flush();
        String first = line();
        int status = first.matches("http/1\\.. \\d{3}.*") ? Integer.parseInt(first.substring(9, 12)) : 0;
        int length = 0;
        int retrySeconds = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            length = number(header, "content-length", length);
            retrySeconds = number(header, "retry-after", retrySeconds);
        }
        if (status != 101) {
            MurmurException refusal = agent.error(status, in.readNBytes(length));
            refusal.retryAfterMillis = refusal.isThrottled() ? 1_000L * retrySeconds : 0;
            throw refusal;
        }
    }

    private static int number(String header, String name, int otherwise) {
        return header.matches(name + ": *\\d{1,5}") ? Integer.parseInt(header.replaceAll("\\D", "")) : otherwise;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            line.append((char) next);
        }
        return line.toString().strip().toLowerCase(Locale.ROOT);
    }

    /** Waits for the next frame. */
    Frame read() throws IOException {
        int left = in.readInt() - HEADER_BYTES;
        int kind = in.readUnsignedByte();
        long id = in.readLong();
        List<String> texts = new ArrayList<>();
        for (int count = in.readUnsignedByte(); count > 0; count--) {
            byte[] text = bytes(in.readUnsignedShort());
            texts.add(new String(text, StandardCharsets.UTF_8));
            left -= Short.BYTES + text.length;
        }
        return new Frame(kind, id, texts, bytes(left));
    }

    private byte[] bytes(int length) throws IOException {
        if (length < 0 || length > BODY_BYTES_MAX) {
            throw new IOException("a frame is malformed");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    /** Queues a frame. It is lost if the channel closes first. */
    void send(int kind, long id, byte[] body, String... texts) {
        outbox.add(new Frame(kind, id, List.of(texts), body));
    }

    private void write() {
        try {
            while (true) {
                for (Frame frame = outbox.take(); frame != null; frame = outbox.poll()) {
                    write(frame);
                }
                out.flush();
            }
        } catch (IOException | InterruptedException e) {
            close(socket);
        }
    }

    private void write(Frame frame) throws IOException {
        List<byte[]> texts = new ArrayList<>();
        int length = HEADER_BYTES + frame.body.length;
        for (String text : frame.texts) {
            texts.add(text.getBytes(StandardCharsets.UTF_8));
            length += Short.BYTES + texts.getLast().length;
        }
        out.writeInt(length);
        out.writeByte(frame.kind);
        out.writeLong(frame.id);
        out.writeByte(texts.size());
        for (byte[] text : texts) {
            out.writeShort(text.length);
            out.write(text);
        }
        out.write(frame.body);
    }

    @Override
    public void close() {
        writer.interrupt();
        close(socket);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing more can be done with it
        }
    }
}

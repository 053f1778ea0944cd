package io.murmur.sidecar.testing;

import io.murmur.sidecar.run.Sidecar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Sends queries for A records to an agent over UDP. */
public final class DnsClient implements AutoCloseable {
    public static final int SERVFAIL = 2;
    public static final int NXDOMAIN = 3;

    private final DatagramSocket socket;
    private final byte[] buffer = new byte[2_048];

    /** A response code, and the number of records in the answer section. */
    public record Response(int code, int answers) {}

    public DnsClient(Sidecar agent) throws SocketException {
        InetSocketAddress server = Objects.requireNonNull(agent.dns()).bound();
        socket = new DatagramSocket(0, server.getAddress());
        socket.connect(server);
        socket.setSoTimeout(10_000);
    }

    public Response query(String name) throws IOException {
        send(name);
        return receive();
    }

    public void send(String name) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {1, 2, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : name.split("\\.", -1)) {
            out.write(label.length());
            out.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        out.writeBytes(new byte[] {0, 0, 1, 0, 1});
        socket.send(new DatagramPacket(out.toByteArray(), out.size()));
    }

    public Response receive() throws IOException {
        socket.receive(new DatagramPacket(buffer, buffer.length));
        return new Response(buffer[3] & 0xF, ByteBuffer.wrap(buffer).getShort(6));
    }

    @Override
    public void close() {
        socket.close();
    }
}

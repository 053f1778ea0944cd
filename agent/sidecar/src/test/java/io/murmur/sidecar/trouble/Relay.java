package io.murmur.sidecar.trouble;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A loopback UDP relay that can partition agents. Each agent advertises a relay address, and its datagrams appear to
 * come from that address.
 */
final class Relay implements AutoCloseable {
    private static final int DATAGRAM_BYTES_MAX = 1 << 16;

    private final Map<SocketAddress, Link> links = new ConcurrentHashMap<>();
    private volatile List<List<Integer>> sides = List.of();

    /** An agent's link. Peers send to {@code outside}. */
    private record Link(InetSocketAddress agent, DatagramChannel outside) {}

    /** Attaches the agent that is bound to {@code port}, and returns the port that it should advertise. */
    int connect(int port) throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        DatagramChannel outside = DatagramChannel.open().bind(new InetSocketAddress(loopback, 0));
        Link link = new Link(new InetSocketAddress(loopback, port), outside);
        links.put(link.agent, link);
        Thread.ofVirtual().name("relay-" + port).start(() -> forward(link));
        return ((InetSocketAddress) outside.getLocalAddress()).getPort();
    }

    private void forward(Link to) {
        ByteBuffer datagram = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
        while (to.outside.isOpen()) {
            try {
                datagram.clear();
                SocketAddress source = to.outside.receive(datagram);
                Link from = source == null ? null : links.get(source);
                if (from != null && passes(from.agent.getPort(), to.agent.getPort())) {
                    from.outside.send(datagram.flip(), to.agent);
                }
            } catch (IOException lost) {
                // treat it as packet loss
            }
        }
    }

    private boolean passes(int from, int to) {
        List<List<Integer>> parted = sides;
        return parted.isEmpty() || parted.stream().anyMatch(side -> side.contains(from) && side.contains(to));
    }

    /** Delivers datagrams only within each side. A side lists its agents' bound ports. */
    void partition(List<List<Integer>> between) {
        sides = new CopyOnWriteArrayList<>(between);
    }

    /** Removes the partition. */
    void heal() {
        sides = List.of();
    }

    @Override
    public void close() throws IOException {
        for (Link link : links.values()) {
            link.outside.close();
        }
    }
}

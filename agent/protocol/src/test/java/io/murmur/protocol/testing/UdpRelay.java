package io.murmur.protocol.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleToLongFunction;

/**
 * A loopback UDP relay that can partition agents, and delay or lose their datagrams. Each agent advertises a relay
 * address, and its datagrams appear to come from that address.
 */
public final class UdpRelay implements AutoCloseable {
    private static final int DATAGRAM_BYTES_MAX = 1 << 16;
    private static final int PACKET_HEADER_BYTES = 28;

    private final Map<SocketAddress, Link> links = new ConcurrentHashMap<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong bytes = new AtomicLong();
    private final Random random = new Random(1);
    private final DoubleToLongFunction delayNanos;
    private final double loss;
    private volatile List<List<Integer>> sides = List.of();

    /** An agent's link. Peers send to {@code outside}. */
    private record Link(InetSocketAddress agent, DatagramChannel outside) {}

    /** Creates a relay from the quantile function of its delay, and the fraction of datagrams that it loses. */
    public UdpRelay(DoubleToLongFunction delayNanos, double loss) {
        this.delayNanos = delayNanos;
        this.loss = loss;
    }

    /** Attaches the agent that is bound to {@code port}, and returns the port that it should advertise. */
    public int connect(int port) throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        DatagramChannel outside = DatagramChannel.open().bind(new InetSocketAddress(loopback, 0));
        outside.socket().setReceiveBufferSize(4 << 20);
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
                bytes.addAndGet((long) datagram.position() + PACKET_HEADER_BYTES);
                if (from != null && passes(from.agent.getPort(), to.agent.getPort()) && random.nextDouble() >= loss) {
                    ByteBuffer copy = ByteBuffer.allocate(datagram.position());
                    copy.put(datagram.flip()).flip();
                    long delay = delayNanos.applyAsLong(random.nextDouble());
                    var _ = scheduler.schedule(() -> from.outside.send(copy, to.agent), delay, TimeUnit.NANOSECONDS);
                }
            } catch (IOException | RejectedExecutionException lost) {
                // treat it as packet loss
            }
        }
    }

    private boolean passes(int from, int to) {
        List<List<Integer>> parted = sides;
        return parted.isEmpty() || parted.stream().anyMatch(side -> side.contains(from) && side.contains(to));
    }

    /** Delivers datagrams only within each side. A side lists its agents' bound ports. */
    public void partition(List<List<Integer>> between) {
        sides = List.copyOf(between);
    }

    /** Removes the partition. */
    public void heal() {
        sides = List.of();
    }

    /** Returns the bytes that agents have sent, including IP and UDP headers. */
    public long bytes() {
        return bytes.get();
    }

    @Override
    public void close() throws IOException {
        scheduler.shutdownNow();
        for (Link link : links.values()) {
            link.outside.close();
        }
    }
}

package io.murmur.fidelity;

import io.murmur.sim.network.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A UDP proxy between real agents on loopback that applies the simulator's latency and loss. Each agent advertises an
 * address of the relay.
 */
final class DelayingRelay implements AutoCloseable {
    private static final int DATAGRAM_BYTES_MAX = 2_048;

    private final Map<SocketAddress, Link> links = new ConcurrentHashMap<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final Latency latency;
    private final double loss;

    /** One agent's link. Its peers send to {@code outside}. */
    private record Link(InetSocketAddress agent, DatagramChannel outside) {}

    DelayingRelay(Latency latency, double loss) {
        this.latency = latency;
        this.loss = loss;
    }

    /** Registers an agent's bind port, and returns the port that it should advertise. */
    int connect(int port) {
        try {
            DatagramChannel outside =
                    DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Link link = new Link(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), outside);
            links.put(link.agent, link);
            Thread.ofVirtual().name("relay-" + port).start(() -> forward(link));
            return ((InetSocketAddress) outside.getLocalAddress()).getPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void forward(Link to) {
        ByteBuffer datagram = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
        while (to.outside.isOpen()) {
            try {
                datagram.clear();
                SocketAddress source = to.outside.receive(datagram);
                Link from = source == null ? null : links.get(source);
                if (from != null && ThreadLocalRandom.current().nextDouble() >= loss) {
                    ByteBuffer copy = ByteBuffer.allocate(datagram.flip().remaining())
                            .put(datagram)
                            .flip();
                    long delay =
                            latency.quantileNanos(ThreadLocalRandom.current().nextDouble());
                    var _ = scheduler.schedule(() -> from.outside.send(copy, to.agent), delay, TimeUnit.NANOSECONDS);
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        scheduler.shutdownNow();
        for (Link link : links.values()) {
            link.outside.close();
        }
    }
}

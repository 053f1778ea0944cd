package io.murmur.sidecar.os.transport;

import io.murmur.config.Sockets;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One UDP port on one event loop. Outgoing datagrams are queued, and sent in one batch by {@link #flush}. Sending is
 * confined to the event loop, where {@link #open} and {@link #close} must not be called.
 */
public final class DatagramPort implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger("io.murmur.sidecar.transport.DatagramPort");

    /** A longer datagram is truncated on receipt, and then fails authentication. */
    private static final int RECEIVE_BYTES_MAX = 2_048;
    /** The maximum number of datagrams per receive system call. */
    private static final int BATCH = 32;

    /** The reads in one turn of the event loop. After fewer datagrams than this, the socket is empty. */
    public static final int READS_MAX = 256;
    /** The capacity of the send queue, in datagrams. */
    private static final int QUEUE_MAX = 16_384;

    private static final int ARRIVALS_MAX = 4_096;

    private final DatagramChannel channel;

    private final Bootstrap bootstrap;
    private final Receiver receiver;
    /** Sockets on the same port, each bound to one address of the machine. */
    private final Map<InetAddress, Channel> specific = new ConcurrentHashMap<>();
    /** The one of those at which each peer's datagrams arrive, the latest last. */
    private final SequencedMap<InetSocketAddress, Channel> arrivals = new LinkedHashMap<>();

    private DatagramPort(DatagramChannel channel, Bootstrap bootstrap, Receiver receiver) {
        this.bootstrap = bootstrap;
        this.receiver = receiver;
        this.channel = channel;
    }

    /** Receives datagrams on the event loop. */
    public interface Receiver {
        /** Called for each datagram. The bytes are valid only during the call. */
        void received(InetSocketAddress from, byte[] bytes, int offset, int length);

        /** Called after the last datagram of a read batch. */
        void drained();
    }

    /**
     * Opens a socket and waits until it is bound.
     *
     * @param receiveBytes the requested size of the socket's receive buffer
     * @param sendBytes the requested size of its send buffer
     */
    public static DatagramPort open(
            Sockets sockets, EventLoop loop, InetSocketAddress bind, int receiveBytes, int sendBytes, Receiver receiver)
            throws InterruptedException {
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channelFactory(EventLoops.channels(sockets))
                .option(ChannelOption.SO_RCVBUF, receiveBytes)
                .option(ChannelOption.SO_SNDBUF, sendBytes)
                .handler(new InboundHandler(receiver));
        if (EventLoops.resolved(sockets) == Sockets.EPOLL) {
            bootstrap.option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, RECEIVE_BYTES_MAX);
            bootstrap.option(ChannelOption.RECVBUF_ALLOCATOR, oneBuffer(RECEIVE_BYTES_MAX * BATCH));
        } else {
            bootstrap.option(
                    ChannelOption.RECVBUF_ALLOCATOR,
                    new FixedRecvByteBufAllocator(RECEIVE_BYTES_MAX).maxMessagesPerRead(READS_MAX));
        }
        ChannelFuture bound = bootstrap.bind(bind).await();
        if (!bound.isSuccess()) {
            String at = bind.getHostString() + ":" + bind.getPort();
            throw new IllegalArgumentException(
                    "agent.bind: cannot listen at " + at + ": " + bound.cause().getMessage(), bound.cause());
        }
        return new DatagramPort((DatagramChannel) bound.channel(), bootstrap, receiver);
    }

    /**
     * On a small heap, Netty pools no buffer of this size, and would allocate and clear one for each read. Only epoll
     * can reuse one: NIO reads several datagrams before it delivers the first.
     */
    private static RecvByteBufAllocator oneBuffer(int bytes) {
        ByteBuf buffer = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(bytes)));
        return new DefaultMaxMessagesRecvByteBufAllocator(READS_MAX) {
            @Override
            public ExtendedHandle newHandle() {
                return new MaxMessageHandle() {
                    @Override
                    public ByteBuf allocate(ByteBufAllocator pool) {
                        return buffer.clear();
                    }

                    @Override
                    public int guess() {
                        return bytes;
                    }
                };
            }
        };
    }

    /** Returns the local address. */
    public InetSocketAddress bound() {
        return channel.localAddress();
    }

    /**
     * Makes a wildcard port respond from each of these addresses to what arrives there. The system would pick the source by
     * the route, and a peer's NAT drops a response from another address. Blocks.
     */
    public synchronized void respondFrom(List<InetAddress> addresses) {
        specific.forEach((address, socket) -> {
            if (!addresses.contains(address)) {
                specific.remove(address);
                socket.close().syncUninterruptibly();
            }
        });
        for (InetAddress address : addresses) {
            if (channel.isActive() && !specific.containsKey(address)) {
                bindTo(address);
            }
        }
    }

    /** The port is shared only for this moment, so a second agent still finds it taken. */
    private void bindTo(InetAddress address) {
        channel.config().setReuseAddress(true);
        ChannelFuture done = bootstrap
                .clone()
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(new InboundHandler(receiver) {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
                        arrivals.putLast(packet.sender(), context.channel());
                        if (arrivals.size() > ARRIVALS_MAX) {
                            arrivals.pollFirstEntry();
                        }
                        super.channelRead0(context, packet);
                    }
                })
                .bind(address, bound().getPort())
                .awaitUninterruptibly();
        channel.config().setReuseAddress(false);
        if (done.isSuccess()) {
            done.channel().config().setOption(ChannelOption.SO_REUSEADDR, false);
            specific.put(address, done.channel());
        }
    }

    /** Sends a datagram at once from a temporary port, on which nothing is received. */
    public boolean sendFromOtherPort(InetSocketAddress to, byte[] bytes, int offset, int length) {
        try (var socket = java.nio.channels.DatagramChannel.open()) {
            socket.bind(new InetSocketAddress(bound().getAddress(), 0)).configureBlocking(false);
            return socket.send(ByteBuffer.wrap(bytes, offset, length), to) > 0;
        } catch (IOException | UnsupportedAddressTypeException noRoute) {
            return true; // like any datagram that the network loses
        }
    }

    /** Queues a datagram. Returns false if it is dropped because the queue is full or the socket is closed. */
    public boolean send(InetSocketAddress to, byte[] bytes, int offset, int length) {
        Channel own = arrivals.get(to);
        Channel socket = own != null && own.isActive() ? own : channel;
        if (!socket.isActive() || socket.unsafe().outboundBuffer().size() >= QUEUE_MAX) {
            return false;
        }
        ByteBuf buffer = channel.alloc().directBuffer(length);
        buffer.writeBytes(bytes, offset, length);
        var _ = socket.write(new DatagramPacket(buffer, to), socket.voidPromise());
        return true;
    }

    /** Passes all queued datagrams to the operating system. */
    public void flush() {
        channel.flush();
        specific.values().forEach(Channel::flush);
    }

    /** Closes the socket and waits until it is closed. */
    @Override
    public synchronized void close() {
        respondFrom(List.of());
        channel.close().syncUninterruptibly();
    }

    private static class InboundHandler extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Receiver receiver;
        private final byte[] bytes = new byte[RECEIVE_BYTES_MAX];

        InboundHandler(Receiver receiver) {
            this.receiver = receiver;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            ByteBuf content = packet.content();
            int length = Math.min(content.readableBytes(), bytes.length);
            content.readBytes(bytes, 0, length);
            receiver.received(packet.sender(), bytes, 0, length);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            receiver.drained();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // an earlier datagram was undeliverable or too long, which is normal for UDP
            EventLoops.logFailure(LOG, "UDP socket error", cause);
        }
    }
}

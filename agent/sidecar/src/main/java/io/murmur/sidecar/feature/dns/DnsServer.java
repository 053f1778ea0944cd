package io.murmur.sidecar.feature.dns;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Sockets;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.service.Services;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.telemetry.FeatureSignals;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Serves DNS queries for services and members over UDP and TCP, on its own thread. */
public final class DnsServer implements Feature {
    /** A longer datagram is truncated, and then rejected as malformed. */
    private static final int QUERY_BYTES_MAX = 1_536;
    /** The maximum number of datagrams that one system call reads. */
    private static final int BATCH = 32;

    private static final int CONNECTIONS_MAX = 64;
    private static final int IDLE_SECONDS = 10;
    private static final int SOCKET_BYTES = 1 << 20;

    private final EventLoopGroup loop;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel datagrams;
    private final Responder responder;

    /**
     * Binds the sockets and starts serving.
     *
     * @throws IllegalArgumentException if the address is in use or is not a loopback address
     */
    public DnsServer(Node node, Services services, FeatureSignals signals)
            throws UnknownHostException, InterruptedException {
        Config config = node.config();
        InetSocketAddress address = HostPort.parse(config.dns().bind()).resolve();
        if (!address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("dns.bind must be a loopback address, not " + address);
        }
        responder = new Responder(
                new SwarmZone(node, services, address.getAddress()),
                config.dns().ttlSeconds(),
                signals);
        loop = EventLoops.of(config.transport().sockets(), 1, "murmur-dns");
        Sockets sockets = config.transport().sockets();
        datagrams = bound(SharedPort.bind(
                address,
                at -> datagrams(sockets).bind(at),
                at -> connections(sockets).bind(at)));
    }

    private Bootstrap datagrams(Sockets sockets) {
        boolean batches = EventLoops.resolved(sockets) == Sockets.EPOLL;
        FixedRecvByteBufAllocator buffers =
                new FixedRecvByteBufAllocator(batches ? QUERY_BYTES_MAX * BATCH : QUERY_BYTES_MAX);
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channelFactory(EventLoops.channels(sockets))
                .option(ChannelOption.SO_RCVBUF, SOCKET_BYTES)
                .option(ChannelOption.RECVBUF_ALLOCATOR, buffers)
                .handler(new UdpQueryHandler(responder));
        return batches ? bootstrap.option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, QUERY_BYTES_MAX) : bootstrap;
    }

    private ServerBootstrap connections(Sockets sockets) {
        return new ServerBootstrap()
                .group(loop)
                .channelFactory(EventLoops.listeners(sockets))
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connections.add(connection);
                        if (connections.size() > CONNECTIONS_MAX) {
                            var _ = connection.close();
                        }
                        connection
                                .pipeline()
                                .addLast(new ReadTimeoutHandler(IDLE_SECONDS))
                                .addLast(new LengthFieldBasedFrameDecoder(2 + TcpQueryHandler.BYTES_MAX, 0, 2, 0, 2))
                                .addLast(new LengthFieldPrepender(2))
                                .addLast(new FlowControlHandler())
                                .addLast(new TcpQueryHandler(responder));
                    }
                });
    }

    private Channel bound(ChannelFuture binding) throws InterruptedException {
        if (!binding.await().isSuccess()) {
            close();
            throw new IllegalArgumentException("dns.bind: " + binding.cause().getMessage(), binding.cause());
        }
        return binding.channel();
    }

    /** Returns the bound address. */
    public InetSocketAddress bound() {
        return (InetSocketAddress) datagrams.localAddress();
    }

    /** Returns the number of responses since startup, by outcome. */
    public Map<DnsOutcome, Long> answers() {
        return responder.answers();
    }

    /** Shuts down the event loop, which closes all sockets. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}

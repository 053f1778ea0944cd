package io.murmur.sidecar.http;

import io.murmur.config.HostPort;
import io.murmur.sidecar.access.AccessRole;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Accepts the connections of one address, on a thread of its own. */
final class Listener implements AutoCloseable {
    /** More would take the file descriptors that the agent's store and its other sockets need. */
    private static final int CONNECTIONS_MAX = 1_024;

    /** The most bytes of a request's first line, and of all its headers together. */
    static final int LINE_BYTES_MAX = 8_192;

    /** A connection ends after so much silence, unless it waits for an answer. */
    private static final Duration IDLE = Duration.ofMinutes(2);

    private final EventLoopGroup loop;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel channel;

    /**
     * Starts to listen.
     *
     * @param knob the setting with the address, for the message of a failure
     * @throws IllegalArgumentException if the address cannot be used
     * @throws UnknownHostException if the address is not known
     */
    Listener(String knob, HostPort at, ServerContext service) throws UnknownHostException, InterruptedException {
        this(knob, at, service, IDLE);
    }

    Listener(String knob, HostPort at, ServerContext service, Duration idle)
            throws UnknownHostException, InterruptedException {
        this(knob + ": cannot listen at " + at, NioServerSocketChannel.class, at.resolve(), service, idle);
    }

    /** Starts to listen at a Unix socket. */
    Listener(String knob, UnixDomainSocketAddress at, ServerContext service) throws InterruptedException {
        this(knob + ": cannot listen at " + at, NioServerDomainSocketChannel.class, at, service, IDLE);
    }

    private Listener(
            String failure,
            Class<? extends ServerChannel> kind,
            SocketAddress address,
            ServerContext service,
            Duration idle)
            throws InterruptedException {
        loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("murmur-api", true), NioIoHandler.newFactory());
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loop)
                .channel(kind)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connections.add(connection);
                        if (connections.size() > CONNECTIONS_MAX) {
                            var _ = connection.close();
                        }
                        connect(connection.pipeline(), service, idle);
                    }
                });
        ChannelFuture bound = bootstrap.bind(address).await();
        if (!bound.isSuccess()) {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw new IllegalArgumentException(failure + ": " + bound.cause().getMessage(), bound.cause());
        }
        channel = bound.channel();
    }

    private static void connect(ChannelPipeline connection, ServerContext service, Duration idle) {
        Access access = service.access();
        RequestAssembler inbox = new RequestAssembler(
                service.bodyBytesMax(),
                service.bodies(),
                head -> access.caller(head.headers()).role() == AccessRole.ANYBODY);
        if (access.certificate() != null) {
            connection.addLast(new OptionalSslHandler(access.certificate().context()));
        }
        connection
                .addLast(new HttpServerCodec(LINE_BYTES_MAX, LINE_BYTES_MAX, LINE_BYTES_MAX))
                .addLast(inbox)
                .addLast(new IdleStateHandler(true, 0, 0, idle.toMillis(), TimeUnit.MILLISECONDS))
                .addLast(new HttpConnection(service, inbox));
    }

    /** Returns the address of the TCP socket. */
    InetSocketAddress bound() {
        return (InetSocketAddress) channel.localAddress();
    }

    /** Accepts no more connections. */
    void refuse() {
        channel.close().syncUninterruptibly();
    }

    @Override
    public void close() {
        refuse();
        connections.close().syncUninterruptibly();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}

package io.murmur.sidecar.feature.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Ports;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The first port that UDP gets is in use for TCP. */
class SharedPortTest {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<ChannelFuture> datagrams = new ArrayList<>();
    private final List<InetSocketAddress> tried = new ArrayList<>();

    @AfterEach
    void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private ChannelFuture bind(int port) throws InterruptedException {
        return SharedPort.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), this::udp, at -> {
            if (tried.isEmpty()) {
                listen(at).awaitUninterruptibly();
            }
            tried.add(at);
            return listen(at);
        });
    }

    private ChannelFuture udp(InetSocketAddress at) {
        datagrams.add(new Bootstrap()
                .group(loop)
                .channel(NioDatagramChannel.class)
                .handler(new ChannelInboundHandlerAdapter())
                .bind(at));
        return datagrams.getLast();
    }

    private ChannelFuture listen(InetSocketAddress at) {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInboundHandlerAdapter())
                .bind(at);
    }

    @Test
    void aPortThatTheSystemChoseIsReplaced() throws InterruptedException {
        ChannelFuture bound = bind(0);

        assertTrue(bound.isSuccess());
        assertEquals(tried.getLast(), bound.channel().localAddress());
        assertFalse(datagrams.getFirst().channel().isOpen());
    }

    @Test
    void aConfiguredPortFailsAtOnce() throws InterruptedException {
        assertFalse(bind(Ports.free()).isSuccess());
        assertEquals(1, datagrams.size());
    }
}

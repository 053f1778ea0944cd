package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.config.Sockets;
import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorIT {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Test
    void sendsReadyAndStoppingToTheNotifySocket(@TempDir Path folder) throws Exception {
        assumeTrue(EventLoops.resolved(Sockets.AUTO) == Sockets.EPOLL, "Netty's native library does not load here");
        Path socket = folder.resolve("notify");
        EventLoopGroup loop = EventLoops.of(Sockets.EPOLL, 1, "test");
        try {
            new Bootstrap()
                    .group(loop)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                            received.add(packet.content().toString(StandardCharsets.UTF_8));
                        }
                    })
                    .bind(new DomainSocketAddress(socket.toFile()))
                    .sync();
            Supervisor supervisor = Supervisor.of(Map.of("NOTIFY_SOCKET", socket.toString()));
            supervisor.ready();
            assertEquals("READY=1", received.poll(10, TimeUnit.SECONDS));
            supervisor.stopping();
            assertEquals("STOPPING=1", received.poll(10, TimeUnit.SECONDS));
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void ignoresAMissingNotifySocket(@TempDir Path folder) {
        assertDoesNotThrow(Supervisor.of(Map.of())::ready);
        assertDoesNotThrow(
                Supervisor.of(Map.of("NOTIFY_SOCKET", folder.resolve("missing").toString()))::ready);
    }
}

package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.config.Sockets;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.testing.TestSwarm;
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
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorIT {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Test
    void sendsReadyOnlyOnceTheAgentHasTheState(@TempDir Path folder) throws Exception {
        assumeTrue(EventLoops.resolved(Sockets.AUTO) == Sockets.EPOLL, "Netty's native library does not load here");
        Path socket = folder.resolve("notify");
        EventLoopGroup loop = EventLoops.of(Sockets.EPOLL, 1, "test");
        try (TestSwarm swarm = new TestSwarm("agent: {leave: 10ms}")) {
            new Bootstrap()
                    .group(loop)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                            String state = packet.content().toString(StandardCharsets.UTF_8);
                            if (!state.startsWith("EXTEND_TIMEOUT_USEC=")) {
                                received.add(state);
                            }
                        }
                    })
                    .bind(new DomainSocketAddress(socket.toFile()))
                    .sync();
            Supervisor supervisor = Supervisor.of(Map.of("NOTIFY_SOCKET", socket.toString()));
            Sidecar seed = swarm.start();
            String address = TestSwarm.address(seed);
            swarm.stop(seed);
            Node node = swarm.start("agent: {join: ['" + address + "']}").node();
            FutureTask<Boolean> hadState = new FutureTask<>(() -> {
                supervisor.readyWithState(node);
                return node.view().hasState();
            });
            Thread.startVirtualThread(hadState);
            swarm.start("agent: {join: [], bind: '" + address + "'}");

            assertTrue(hadState.get(60, TimeUnit.SECONDS));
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

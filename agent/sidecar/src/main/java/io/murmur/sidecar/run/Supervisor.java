package io.murmur.sidecar.run;

import io.murmur.config.Sockets;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reports the agent's state to systemd by the sd_notify protocol: one datagram to a Unix socket. */
public final class Supervisor {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.run.Supervisor");

    private static final long POLL_MILLIS = 200;

    /** The default of systemd's {@code TimeoutStartSec}. */
    private static final long STALL_SECONDS = 90;

    private final String socket;

    private Supervisor(String socket) {
        this.socket = socket;
    }

    /** Returns the supervisor that {@code NOTIFY_SOCKET} names. Without that variable, notifications are skipped. */
    public static Supervisor of(Map<String, String> environment) {
        return new Supervisor(environment.getOrDefault("NOTIFY_SOCKET", ""));
    }

    /**
     * Reports that the agent is serving, once it has the swarm's state. Blocks until then. The start does not time out
     * while entries arrive.
     */
    public void readyWithState(Node node) throws InterruptedException {
        for (long entries = 0; !node.view().hasState(); Thread.sleep(POLL_MILLIS)) {
            if (node.view().state().size() > entries) {
                entries = node.view().state().size();
                send("EXTEND_TIMEOUT_USEC=" + TimeUnit.SECONDS.toMicros(STALL_SECONDS));
            }
        }
        ready();
    }

    /** Reports that the agent is serving. */
    public void ready() {
        send("READY=1");
    }

    /** Reports that the agent is leaving the swarm, which takes a short while. */
    public void stopping() {
        send("STOPPING=1");
    }

    private void send(String state) {
        if (socket.isEmpty()) {
            return;
        }
        if (EventLoops.resolved(Sockets.AUTO) != Sockets.EPOLL) {
            LOG.log(Level.WARNING, "cannot send {1} to {0}: Netty''s native library is not available", socket, state);
            return;
        }
        EventLoopGroup loop = EventLoops.of(Sockets.EPOLL, 1, "murmur-supervisor");
        try {
            // a leading @ denotes Linux's abstract socket namespace
            Channel channel = new Bootstrap()
                    .group(loop)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(new DomainSocketAddress(socket.replaceFirst("^@", "\0")))
                    .sync()
                    .channel();
            channel.writeAndFlush(Unpooled.copiedBuffer(state, StandardCharsets.UTF_8))
                    .sync();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) { // Netty throws checked exceptions that no signature declares
            LOG.log(Level.WARNING, "cannot send {1} to {0}: {2}", socket, state, e);
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}

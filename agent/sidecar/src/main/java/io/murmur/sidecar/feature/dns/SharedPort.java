package io.murmur.sidecar.feature.dns;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.InetSocketAddress;
import java.util.function.Function;

/** Binds a UDP and a TCP socket to the same port. */
final class SharedPort {
    private static final int ATTEMPTS_MAX = 32;

    private SharedPort() {}

    /**
     * Returns the bind of the UDP socket, or the one that failed. The system chooses port 0 for UDP alone, so if that port is in
     * use for TCP, this tries another.
     */
    static ChannelFuture bind(
            InetSocketAddress address,
            Function<InetSocketAddress, ChannelFuture> udp,
            Function<InetSocketAddress, ChannelFuture> tcp)
            throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            ChannelFuture datagrams = udp.apply(address).await();
            if (!datagrams.isSuccess()) {
                return datagrams;
            }
            Channel channel = datagrams.channel();
            ChannelFuture connections =
                    tcp.apply((InetSocketAddress) channel.localAddress()).await();
            if (connections.isSuccess()) {
                return datagrams;
            }
            channel.close().await();
            if (address.getPort() != 0 || attempt == ATTEMPTS_MAX) {
                return connections;
            }
        }
    }
}

package io.murmur.sidecar.feature.dns;

import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.lang.System.Logger;
import java.net.InetSocketAddress;

/** Responds to queries over UDP. */
final class UdpQueryHandler extends SimpleChannelInboundHandler<DatagramPacket> {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.dns.UdpQueryHandler");

    private final Responder responder;

    UdpQueryHandler(Responder responder) {
        this.responder = responder;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket query) {
        InetSocketAddress client = query.sender();
        responder.respond(query.content(), 0, context, response -> new DatagramPacket(response, client));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.flush();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        EventLoops.logFailure(LOG, "could not handle a DNS datagram", cause);
    }
}

package io.murmur.sidecar.feature.dns;

import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;

/** Responds to queries over TCP. A message that is not a query closes the connection. */
final class TcpQueryHandler extends SimpleChannelInboundHandler<ByteBuf> {
    static final int BYTES_MAX = 0xFFFF;

    private final Responder responder;

    TcpQueryHandler(Responder responder) {
        this.responder = responder;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf query) {
        if (responder.respond(query, BYTES_MAX, context, response -> response)) {
            context.flush();
        } else {
            var _ = context.close();
        }
    }

    /** Stops reading queries while the client is not reading responses, so that they cannot exhaust memory. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        EventLoops.logFailure(System.getLogger(getClass().getName()), "a DNS connection failed", cause);
        var _ = context.close();
    }
}

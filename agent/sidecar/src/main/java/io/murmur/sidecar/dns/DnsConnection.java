package io.murmur.sidecar.dns;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.dns.DefaultDnsResponse;
import io.netty.handler.codec.dns.DnsQuery;

/** Answers questions that come by a connection. One that makes no sense ends it. */
final class DnsConnection extends SimpleChannelInboundHandler<DnsQuery> {
    private static final int BYTES_MAX = 0xFFFF;

    private final Responder responder;

    DnsConnection(Responder responder) {
        this.responder = responder;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DnsQuery query) {
        DefaultDnsResponse answer = new DefaultDnsResponse(query.id(), query.opCode());
        var _ = context.writeAndFlush(responder.answer(query, answer, BYTES_MAX), context.voidPromise());
    }

    /** Reads no further questions while the asker does not read its answers, so that these cannot fill the memory. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}

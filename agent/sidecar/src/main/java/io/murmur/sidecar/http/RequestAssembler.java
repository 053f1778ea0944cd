package io.murmur.sidecar.http;

import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Assembles each request from its parts, and hands over one for each {@code read()}. So the answers keep the order of the
 * requests, and even 100 Continue waits for its turn (RFC 9112, section 9.3.2). A client that sends on without reading costs
 * one buffer.
 *
 * <p>An incomplete request is handed over too, with the reason in its decoder result.
 */
final class RequestAssembler extends ChannelDuplexHandler {
    private final int bodyBytesMax;
    private final BodyBudget bodies;
    private final Predicate<HttpRequest> isStrange;
    private final Deque<Object> parts = new ArrayDeque<>();
    private @Nullable FullHttpRequest begun;
    /** The bytes that are reserved for the current request. */
    private long bodyBytes;

    private boolean wanted;
    private boolean handing;
    private boolean closed;

    /** @param isStrange whether the sender of a request may send no body; that of a stranger would take the room of others */
    RequestAssembler(int bodyBytesMax, BodyBudget bodies, Predicate<HttpRequest> isStrange) {
        this.bodyBytesMax = bodyBytesMax;
        this.bodies = bodies;
        this.isStrange = isStrange;
    }

    /** The sender of a body has no valid token. */
    static final class StrangerException extends Exception {
        StrangerException() {
            super("a stranger", null, false, false);
        }
    }

    /** Discards all further input. It is still read, so that the end of the connection is noticed. */
    void close(ChannelHandlerContext context) {
        closed = true;
        forget();
        context.channel().config().setAutoRead(true);
    }

    /**
     * Reads once before the next request is wanted, so that the end of the connection is noticed. What comes instead is kept. As
     * long as there is some, nothing more is read.
     */
    void readAhead(ChannelHandlerContext context) {
        if (!closed && parts.isEmpty()) {
            context.pipeline().context(this).read();
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (closed) {
            context.read();
            return;
        }
        giveBack();
        wanted = true;
        hand(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (closed) {
            ReferenceCountUtil.release(part);
        } else {
            parts.add(part);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!closed) {
            hand(context);
        }
        context.fireChannelReadComplete();
    }

    /** Leaves the next request to the loop if it is asked for while this one is handed over. */
    private void hand(ChannelHandlerContext context) {
        if (handing) {
            return;
        }
        handing = true;
        try {
            while (wanted && !parts.isEmpty()) {
                Object part = parts.remove();
                try {
                    take(context, part);
                } finally {
                    ReferenceCountUtil.release(part);
                }
            }
        } finally {
            handing = false;
        }
        if (wanted) {
            context.read();
        }
    }

    private void take(ChannelHandlerContext context, Object part) {
        if (part instanceof HttpRequest head) {
            begin(context, head);
        }
        FullHttpRequest request = begun;
        if (request != null && part instanceof HttpContent content) {
            CompositeByteBuf body = (CompositeByteBuf) request.content();
            if (content.decoderResult().isFailure()) {
                refuse(context, request, content.decoderResult().cause());
            } else if (content.content().readableBytes() > bodyBytesMax - body.readableBytes()) {
                refuse(context, request, new TooLongHttpContentException());
            } else if (!makeRoom(body.readableBytes() + content.content().readableBytes())) {
                refuse(context, request, new BodyBudget.CrowdedException());
            } else {
                body.addComponent(true, content.content().retain());
                if (content instanceof LastHttpContent) {
                    deliver(context, request);
                }
            }
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        FullHttpRequest request = new DefaultFullHttpRequest(
                head.protocolVersion(),
                head.method(),
                head.uri(),
                context.alloc().compositeBuffer(),
                head.headers(),
                EmptyHttpHeaders.INSTANCE);
        begun = request;
        if (head.decoderResult().isFailure()) {
            refuse(context, request, head.decoderResult().cause());
        } else if (hasBody(head) && isStrange.test(head)) {
            refuse(context, request, new StrangerException());
        } else if (HttpUtil.getContentLength(head, 0L) > bodyBytesMax) {
            refuse(context, request, new TooLongHttpContentException());
        } else if (!makeRoom(HttpUtil.getContentLength(head, 0L))) {
            refuse(context, request, new BodyBudget.CrowdedException());
        } else if (HttpUtil.is100ContinueExpected(head)) {
            var _ = context.writeAndFlush(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }

    private static boolean hasBody(HttpRequest head) {
        return HttpUtil.isTransferEncodingChunked(head) || HttpUtil.getContentLength(head, 0L) > 0;
    }

    private void refuse(ChannelHandlerContext context, FullHttpRequest request, Throwable cause) {
        request.setDecoderResult(DecoderResult.failure(cause));
        deliver(context, request);
    }

    private void deliver(ChannelHandlerContext context, FullHttpRequest request) {
        begun = null;
        wanted = false;
        context.fireChannelRead(request);
    }

    /** Reserves memory for the whole body if its length is known. Otherwise many requests could begin, and none could end. */
    private boolean makeRoom(long bytes) {
        long more = Math.max(0, bytes - bodyBytes);
        boolean made = more == 0 || bodies.take(more);
        bodyBytes += made ? more : 0;
        return made;
    }

    private void giveBack() {
        bodies.give(bodyBytes);
        bodyBytes = 0;
    }

    private void forget() {
        giveBack();
        wanted = false;
        parts.forEach(ReferenceCountUtil::release);
        parts.clear();
        ReferenceCountUtil.release(begun);
        begun = null;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        closed = true;
        forget();
    }
}

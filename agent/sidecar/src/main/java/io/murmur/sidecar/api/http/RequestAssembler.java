package io.murmur.sidecar.api.http;

import io.netty.buffer.ByteBuf;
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
 * Assembles requests from their parts and delivers one per {@code read()}. Responses, including 100 Continue, therefore
 * keep the order of the requests (RFC 9112, section 9.3.2). A client that pipelines without reading costs one buffer.
 *
 * <p>A request that cannot be completed is delivered too, with the cause in its decoder result.
 */
final class RequestAssembler extends ChannelDuplexHandler {
    private final int bodyBytesMax;
    private final BodyBudget bodies;
    private final Predicate<HttpRequest> isAnonymous;
    private final Deque<Object> parts = new ArrayDeque<>();
    private @Nullable FullHttpRequest current;
    /** The bytes reserved for the current request. */
    private long bodyBytes;

    private boolean readPending;
    private boolean delivering;
    private boolean closed;

    /** @param isAnonymous selects the requests whose body is rejected unread, so that it cannot exhaust the budget */
    RequestAssembler(int bodyBytesMax, BodyBudget bodies, Predicate<HttpRequest> isAnonymous) {
        this.bodyBytesMax = bodyBytesMax;
        this.bodies = bodies;
        this.isAnonymous = isAnonymous;
    }

    /** A request has a body but no valid token. */
    static final class UnauthenticatedException extends Exception {
        UnauthenticatedException() {
            super("unauthenticated", null, false, false);
        }
    }

    /** Discards all further input. Reading continues, to detect a disconnect. */
    void close(ChannelHandlerContext context) {
        closed = true;
        discard();
        context.channel().config().setAutoRead(true);
    }

    /**
     * Reads once ahead of the next request, to detect a disconnect. Any input is buffered, and stops further
     * read-ahead.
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
        releaseBudget();
        readPending = true;
        drain(context);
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
            drain(context);
        }
        context.fireChannelReadComplete();
    }

    /** Not reentrant: a read requested during delivery is served by the loop that is already running. */
    private void drain(ChannelHandlerContext context) {
        if (delivering) {
            return;
        }
        delivering = true;
        try {
            while (readPending && !parts.isEmpty()) {
                Object part = parts.remove();
                try {
                    onPart(context, part);
                } finally {
                    ReferenceCountUtil.release(part);
                }
            }
        } finally {
            delivering = false;
        }
        if (readPending) {
            context.read();
        }
    }

    private void onPart(ChannelHandlerContext context, Object part) {
        if (part instanceof HttpRequest head) {
            onHead(context, head);
        }
        FullHttpRequest request = current;
        if (request != null && part instanceof HttpContent content) {
            ByteBuf body = request.content();
            if (content.decoderResult().isFailure()) {
                reject(context, request, content.decoderResult().cause());
            } else if (content.content().readableBytes() > bodyBytesMax - body.readableBytes()) {
                reject(context, request, new TooLongHttpContentException());
            } else if (!reserve(body.readableBytes() + content.content().readableBytes())) {
                reject(context, request, new BodyBudget.ExhaustedException());
            } else {
                // A composite buffer would copy all earlier parts again and again, however small they are.
                body.ensureWritable((int) bodyBytes - body.readableBytes()).writeBytes(content.content());
                if (content instanceof LastHttpContent) {
                    deliver(context, request);
                }
            }
        }
    }

    private void onHead(ChannelHandlerContext context, HttpRequest head) {
        FullHttpRequest request = new DefaultFullHttpRequest(
                head.protocolVersion(),
                head.method(),
                head.uri(),
                Unpooled.buffer(0),
                head.headers(),
                EmptyHttpHeaders.INSTANCE);
        current = request;
        if (head.decoderResult().isFailure()) {
            reject(context, request, head.decoderResult().cause());
        } else if (hasBody(head) && isAnonymous.test(head)) {
            reject(context, request, new UnauthenticatedException());
        } else if (HttpUtil.getContentLength(head, 0L) > bodyBytesMax) {
            reject(context, request, new TooLongHttpContentException());
        } else if (!reserve(HttpUtil.getContentLength(head, 0L))) {
            reject(context, request, new BodyBudget.ExhaustedException());
        } else if (HttpUtil.is100ContinueExpected(head)) {
            var _ = context.writeAndFlush(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }

    private static boolean hasBody(HttpRequest head) {
        return HttpUtil.isTransferEncodingChunked(head) || HttpUtil.getContentLength(head, 0L) > 0;
    }

    private void reject(ChannelHandlerContext context, FullHttpRequest request, Throwable cause) {
        request.setDecoderResult(DecoderResult.failure(cause));
        deliver(context, request);
    }

    private void deliver(ChannelHandlerContext context, FullHttpRequest request) {
        current = null;
        readPending = false;
        context.fireChannelRead(request);
    }

    /** Reserves the entire body if its length is known. Otherwise many requests could start and none could finish. */
    private boolean reserve(long bytes) {
        long more = Math.max(0, bytes - bodyBytes);
        boolean reserved = more == 0 || bodies.tryReserve(more);
        bodyBytes += reserved ? more : 0;
        return reserved;
    }

    void releaseBudget() {
        bodies.release(bodyBytes);
        bodyBytes = 0;
    }

    private void discard() {
        releaseBudget();
        readPending = false;
        parts.forEach(ReferenceCountUtil::release);
        parts.clear();
        ReferenceCountUtil.release(current);
        current = null;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        closed = true;
        discard();
    }
}

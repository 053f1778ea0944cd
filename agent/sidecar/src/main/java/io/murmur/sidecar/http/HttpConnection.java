package io.murmur.sidecar.http;

import io.murmur.sidecar.access.Caller;
import io.murmur.sidecar.http.ApiResponse.Stream;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client connection. It answers requests one after the other, until one of them becomes a watch. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final int LINGER_SECONDS = 5;
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US);

    /** Is made in advance, because a request may fail for lack of memory. */
    private static final ApiResponse FAILED = ApiResponse.problem(Problem.of(ProblemKind.INTERNAL, "see its log"));

    private final ServerContext service;
    private final RequestAssembler inbox;
    private @Nullable ChangeStream watch;
    private boolean answering;

    /**
     * What the answer needs to know of its request.
     *
     * @param old whether the client speaks HTTP/1.0
     * @param keepAlive whether another request may follow
     */
    private record Turn(boolean head, boolean old, boolean keepAlive, Tracing tracing) {}

    HttpConnection(ServerContext service, RequestAssembler inbox) {
        this.service = service;
        this.inbox = inbox;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        context.read();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest http) {
        Target target = Target.of(http.uri());
        Tracing tracing = Tracing.begin(service, http, target);
        boolean understood =
                http.decoderResult().isSuccess() && http.protocolVersion().majorVersion() == 1;
        boolean keepAlive = understood && HttpUtil.isKeepAlive(http);
        boolean old = http.protocolVersion().compareTo(HttpVersion.HTTP_1_1) < 0;
        Turn turn = new Turn(http.method().equals(HttpMethod.HEAD), old, keepAlive, tracing);
        answering = true;
        try {
            service.gate().check(http, target);
            refusePlain(context);
            Caller caller = service.access().caller(http.headers());
            ApiRequest request = ApiRequest.of(caller, http, target, tracing.creation());
            service.answering().execute(request, () -> answer(context, request, turn));
        } catch (ApiException e) {
            write(context, ApiResponse.problem(e.problem()), turn);
        } catch (RejectedExecutionException e) {
            var _ = context.close();
        }
    }

    /** Refuses a request that comes without TLS although the API has a certificate. */
    private void refusePlain(ChannelHandlerContext context) throws ApiException {
        if (service.access().certificate() != null && context.pipeline().get(SslHandler.class) == null) {
            throw new ApiException(Problem.of(ProblemKind.PLAIN, "ask by https://"));
        }
    }

    /** Answers a request, even after a failure. The connection answers nothing else before. */
    private void answer(ChannelHandlerContext context, ApiRequest request, Turn turn) {
        ApiResponse[] answer = {FAILED};
        try {
            answer[0] = turn.tracing.within(() -> service.routes().answer(request));
        } catch (RuntimeException | Error e) {
            failed(request, e);
        }
        try {
            AuditRecord.add(service.access().changes(), context.channel(), request, answer[0]);
        } catch (RuntimeException e) {
            failed(request, e);
        } finally {
            context.executor().execute(() -> write(context, answer[0], turn));
        }
    }

    private static void failed(ApiRequest request, Throwable why) {
        System.getLogger(HttpConnection.class.getName())
                .log(System.Logger.Level.ERROR, "a request failed: " + request.path(), why);
    }

    // --- answers ---------------------------------------------------------------------------------------------------

    private void write(ChannelHandlerContext context, ApiResponse answer, Turn turn) {
        answering = false;
        if (answer.stream != null && !turn.head) {
            watch(context, answer, answer.stream, turn);
            return;
        }
        turn.tracing.end(answer);
        HttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status), Unpooled.wrappedBuffer(answer.body));
        describe(response, answer);
        boolean bare = answer.status == HttpResponseStatus.NO_CONTENT.code()
                || answer.status == HttpResponseStatus.NOT_MODIFIED.code();
        if (answer.stream == null && !bare) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, answer.body.length);
        }
        if (!turn.keepAlive) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (turn.old) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        ChannelFuture written = context.writeAndFlush(response);
        var _ = written.addListener(done -> {
            if (turn.keepAlive) {
                context.read();
            } else {
                end(context);
            }
        });
    }

    private static void describe(HttpResponse response, ApiResponse answer) {
        response.headers()
                .set(HttpHeaderNames.DATE, DATE.format(ZonedDateTime.now(ZoneOffset.UTC)))
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        if (!answer.type.isEmpty()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, answer.type);
        }
        answer.headers.forEach((name, value) -> response.headers().set(name, value));
    }

    /**
     * Ends the connection after its peer had time to read the answer. If a socket is closed while its peer still writes, the
     * peer gets a reset and may lose the answer (RFC 9112, section 9.6).
     */
    private void end(ChannelHandlerContext context) {
        inbox.close(context);
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls != null) {
            var _ = tls.closeOutbound();
        }
        var _ = ((DuplexChannel) context.channel()).shutdownOutput();
        var _ = context.executor().schedule(() -> close(context), LINGER_SECONDS, TimeUnit.SECONDS);
    }

    private static void close(ChannelHandlerContext context) {
        var _ = context.close();
    }

    /** Begins a watch. It counts as answered now, because its length says nothing about the speed of the API. */
    private void watch(ChannelHandlerContext context, ApiResponse answer, Stream stream, Turn turn) {
        try {
            service.watchers().add(context.channel());
        } catch (ApiException e) {
            write(context, ApiResponse.problem(e.problem()), turn);
            return;
        }
        turn.tracing.end(answer);
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        describe(response, answer);
        if (turn.old) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else {
            HttpUtil.setTransferEncodingChunked(response, true);
        }
        var _ = context.write(response, context.voidPromise());
        watch = stream.begin(context.channel());
        inbox.close(context);
    }

    // --- the connection --------------------------------------------------------------------------------------------

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (watch != null) {
            watch.drain();
        }
        context.fireChannelWritabilityChanged();
    }

    /** Closes a silent connection. While its client waits for an answer, it only looks whether the client is still there. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof IdleStateEvent) || watch != null) {
            return;
        }
        if (answering) {
            inbox.readAhead(context);
        } else {
            close(context);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(context);
    }
}

package io.murmur.sidecar.cli.base;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks an agent by its Unix socket, which the JDK's HTTP client cannot. Each request has a connection of its own. */
public final class SocketTransport implements ApiTransport {
    public static final String SCHEME = "unix:";

    private final Path file;

    SocketTransport(String file) {
        this.file = Path.of(file);
    }

    @Override
    public Response ask(Request question) throws IOException {
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(file));
        if (!question.patience().isZero()) {
            var _ = new CompletableFuture<Void>()
                    .completeOnTimeout(null, question.patience().toMillis(), TimeUnit.MILLISECONDS)
                    .thenRun(() -> close(connection));
        }
        try {
            EmbeddedChannel http = new EmbeddedChannel(new HttpClientCodec());
            write(question, http, connection);
            SocketResponse answer = new SocketResponse(http, connection);
            return new Response(answer.status(), answer.tag(), answer);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static void close(SocketChannel connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new IllegalStateException("a socket can be closed", e);
        }
    }

    private static void write(Request question, EmbeddedChannel http, SocketChannel connection) throws IOException {
        byte[] body = question.body() == null ? new byte[0] : question.body().toArray();
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(question.method()),
                question.path(),
                Unpooled.wrappedBuffer(body));
        question.headers().forEach(request.headers()::set);
        request.headers()
                .set(HttpHeaderNames.HOST, "localhost")
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        HttpUtil.setContentLength(request, body.length);
        http.writeOutbound(request);
        for (ByteBuf part = http.readOutbound(); part != null; part = http.readOutbound()) {
            for (ByteBuffer bytes : part.nioBuffers()) {
                while (bytes.hasRemaining()) {
                    connection.write(bytes);
                }
            }
            part.release();
        }
    }
}

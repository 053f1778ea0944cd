package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.api.http.SocketPath;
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
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** HTTP over a Unix socket, which the JDK's clients do not support. Each request opens its own connection. */
public final class SocketTransport implements ApiTransport {
    public static final String SCHEME = "unix:";

    private final Path file;

    SocketTransport(String file) {
        this.file = Path.of(file);
    }

    @Override
    public Response send(Request request) throws IOException {
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        SocketChannel connection;
        try (SocketPath path = new SocketPath(file)) {
            connection = SocketChannel.open(path.address());
        } catch (IOException e) {
            throw new ConnectException(e.getMessage());
        }
        if (!request.timeout().isZero()) {
            var _ = new CompletableFuture<Void>()
                    .completeOnTimeout(null, request.timeout().toMillis(), TimeUnit.MILLISECONDS)
                    .thenRun(() -> close(connection));
        }
        try {
            EmbeddedChannel http = new EmbeddedChannel(new HttpClientCodec());
            write(request, http, connection);
            SocketResponse response = new SocketResponse(http, connection);
            return new Response(response.status(), response.headers()::get, response);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static void close(SocketChannel connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new IllegalStateException("cannot close the socket", e);
        }
    }

    private static void write(Request request, EmbeddedChannel http, SocketChannel connection) throws IOException {
        byte[] body = request.body() == null ? new byte[0] : request.body().toArray();
        FullHttpRequest message = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(request.method()),
                request.path(),
                Unpooled.wrappedBuffer(body));
        request.headers().forEach(message.headers()::set);
        message.headers()
                .set(HttpHeaderNames.HOST, "localhost")
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        HttpUtil.setContentLength(message, body.length);
        http.writeOutbound(message);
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

package io.murmur.sidecar.cli.base;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;

/** An HTTP response from a Unix socket, whose body is read as a stream. */
final class SocketResponse extends InputStream {
    private static final int PART_BYTES = 8_192;

    private final EmbeddedChannel http;
    private final SocketChannel connection;
    private final int status;
    private final HttpHeaders headers;
    private ByteBuf part = Unpooled.EMPTY_BUFFER;
    private boolean ended;

    /** Blocks until the response headers have arrived. */
    SocketResponse(EmbeddedChannel http, SocketChannel connection) throws IOException {
        this.http = http;
        this.connection = connection;
        if (!(next() instanceof HttpResponse head) || head.decoderResult().isFailure()) {
            throw new IOException("the response is not HTTP");
        }
        status = head.status().code();
        headers = head.headers();
    }

    int status() {
        return status;
    }

    HttpHeaders headers() {
        return headers;
    }

    /** Blocks until the next part of the response is decoded. */
    private Object next() throws IOException {
        Object next = http.readInbound();
        while (next == null) {
            ByteBuf bytes = Unpooled.buffer(PART_BYTES);
            try {
                if (bytes.writeBytes(connection, PART_BYTES) < 0) {
                    throw new EOFException("the response is truncated");
                }
            } catch (ClosedChannelException e) {
                throw new SocketTimeoutException("the response timed out");
            }
            http.writeInbound(bytes);
            next = http.readInbound();
        }
        return next;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        while (!part.isReadable() && !ended) {
            part.release();
            HttpContent content = (HttpContent) next();
            part = content.content();
            ended = content instanceof LastHttpContent;
        }
        int count = Math.min(length, part.readableBytes());
        part.readBytes(into, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}

package io.murmur.sidecar.api.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.AttributeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** A connection that has switched from HTTP to {@link Frame}s, so that many requests share its system calls. */
public final class FrameChannel {
    public static final String PROTOCOL = "murmur-calls/1";

    /** Apart from that of request bodies, so that stalled frames block no write. */
    private static final BodyBudget BUDGET = BodyBudget.forHeap(FrameDecoder.FRAME_BYTES_MAX);

    /** Set on a connection that has a budget of its own. */
    static final AttributeKey<BodyBudget> OWN_BUDGET = AttributeKey.valueOf("bodies");

    private final FrameDecoder decoder;
    private final Channel channel;
    private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
    private final Runnable writeSoon;

    public FrameChannel(Channel channel) {
        this.channel = channel;
        this.decoder = new FrameDecoder(
                Objects.requireNonNullElse(channel.attr(OWN_BUDGET).get(), BUDGET));
        this.writeSoon = new EventStream(channel).coalescing(this::write);
    }

    /** Replaces the HTTP codec, once the response is written. Frames go to the receiver on the event loop. */
    public void start(Consumer<Frame> receiver) {
        channel.flush();
        channel.pipeline().replace(HttpServerCodec.class, "frames", decoder);
        channel.pipeline().addAfter("frames", null, new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
                receiver.accept(Frame.read(frame));
            }
        });
    }

    /** Reads no further frames for a time. Runs on the event loop. */
    public void delay(long nanos) {
        decoder.delay(channel, nanos);
    }

    /** Thread-safe. */
    public void send(Frame frame) {
        queue.add(frame);
        writeSoon.run();
    }

    /** Closes the connection after the frames that have been sent. Thread-safe. */
    public void end() {
        channel.eventLoop().execute(() -> {
            write();
            var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        });
    }

    private void write() {
        while (!queue.isEmpty()) {
            List<Frame> frames = new ArrayList<>();
            int bytes = 0;
            while (!queue.isEmpty() && bytes < 1 << 16) {
                frames.add(queue.remove());
                bytes += frames.getLast().length();
            }
            ByteBuf batch = Unpooled.buffer(bytes); // so that a lack of direct memory fails the write
            frames.forEach(frame -> frame.write(batch));
            var _ = channel.writeAndFlush(batch.slice(), channel.voidPromise());
        }
    }
}

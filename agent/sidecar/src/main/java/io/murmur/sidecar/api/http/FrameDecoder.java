package io.murmur.sidecar.api.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection into frames. A large one counts against a {@link BodyBudget} while it arrives. If that is
 * exhausted, reading pauses: closing the connection would end all of its calls.
 */
final class FrameDecoder extends LengthFieldBasedFrameDecoder {
    static final int FRAME_BYTES_MAX = (1 << 20) + (1 << 16);

    /** A single read may take as much. */
    private static final int UNCOUNTED_BYTES = 1 << 16;

    private static final int RETRY_MILLIS = 20;

    /** Heartbeats keep the connection from being idle, so a stalled frame needs its own timeout. */
    private static final int TIMEOUT_MINUTES = 2;

    private final BodyBudget budget;
    private int reserved;
    private boolean paused;
    private boolean delayed;

    /** The next attempt while reading is paused, and then the timeout. Null unless a large frame is arriving. */
    private @Nullable Future<?> timer;

    FrameDecoder(BodyBudget budget) {
        super(FRAME_BYTES_MAX, 0, Integer.BYTES, 0, Integer.BYTES);
        this.budget = budget;
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
        Object frame = super.decode(context, in);
        if (frame != null) {
            release(context);
        } else if (timer == null
                && in.readableBytes() >= Integer.BYTES
                && in.getInt(in.readerIndex()) > UNCOUNTED_BYTES) {
            reserve(context, in.getInt(in.readerIndex()));
        }
        return frame;
    }

    private void reserve(ChannelHandlerContext context, int bytes) {
        paused = !budget.tryReserve(bytes);
        reserved = paused ? 0 : bytes;
        timer = paused
                ? context.executor().schedule(() -> reserve(context, bytes), RETRY_MILLIS, TimeUnit.MILLISECONDS)
                : context.executor()
                        .schedule(
                                () -> {
                                    var _ = context.close();
                                },
                                TIMEOUT_MINUTES,
                                TimeUnit.MINUTES);
        follow(context.channel());
    }

    void delay(Channel channel, long nanos) {
        if (nanos > 0 && !delayed) {
            delayed = true;
            follow(channel);
            Runnable resume = () -> {
                delayed = false;
                follow(channel);
            };
            var _ = channel.eventLoop().schedule(resume, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void follow(Channel channel) {
        channel.config().setAutoRead(!paused && !delayed);
    }

    private void release(ChannelHandlerContext context) {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
            budget.release(reserved);
            reserved = 0;
            paused = false;
            follow(context.channel());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        ByteBuf rest = internalBuffer();
        if (reserved == 0 && rest.capacity() > 4 * UNCOUNTED_BYTES && rest.refCnt() == 1) {
            rest.discardReadBytes().capacity(rest.readableBytes()); // it still has the size of the previous frame
        }
        if (!paused && !delayed) {
            super.channelReadComplete(context); // asks for more input
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        release(context);
    }
}

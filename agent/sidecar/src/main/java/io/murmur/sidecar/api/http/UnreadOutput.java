package io.murmur.sidecar.api.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Counts what one connection's socket has not taken against the {@link OutputBudget}, and notices a stalled reader. */
public final class UnreadOutput extends ChannelOutboundHandlerAdapter {
    static final int TICK_MILLIS = 50;

    /** Counted in ticks and not in time, so that the agent's own pause stalls no reader. */
    private static final int STALL_TICKS = 20;

    final AtomicLong bytes = new AtomicLong();
    boolean evicted;
    volatile String path = "";

    private final OutputBudget budget;
    private final Channel channel;
    private final AtomicInteger idleTicks = new AtomicInteger();
    private boolean ticking;

    UnreadOutput(OutputBudget budget, Channel channel) {
        this.budget = budget;
        this.channel = channel;
    }

    /** Returns whether a client has stalled, or lags while room is short. Thread-safe. */
    public static boolean isBehind(Channel channel) {
        UnreadOutput own = channel.pipeline().get(UnreadOutput.class);
        return own == null || (!channel.isWritable() && (own.isStalled() || !own.budget.hasRoom()));
    }

    boolean isStalled() {
        return idleTicks.get() == STALL_TICKS;
    }

    /** Grows with silence, so that a burst closes a client that has just stopped before a larger one that reads. */
    long cost() {
        return bytes.get() * (1 + 4L * idleTicks.get());
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        budget.enforce();
        long size = ((ByteBuf) message).capacity() + 256L; // with its objects on the heap
        budget.add(this, size);
        var listener = new ChannelProgressiveFutureListener() {
            @Override
            public void operationProgressed(ChannelProgressiveFuture write, long progress, long total) {
                if (idleTicks.getAndSet(0) == STALL_TICKS) {
                    tickLater();
                }
            }

            @Override
            public void operationComplete(ChannelProgressiveFuture write) {
                budget.add(UnreadOutput.this, -size);
                if (!write.isSuccess() && channel.isActive()) {
                    context.fireExceptionCaught(write.cause()); // the HTTP encoder would first send what follows
                }
                var _ = write.isSuccess() ? promise.trySuccess() : promise.tryFailure(write.cause());
            }
        };
        var _ = context.write(message, context.newProgressivePromise().addListener(listener));
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        tickLater();
    }

    private void tickLater() {
        if (!ticking && !isStalled() && bytes.get() > 0 && channel.isActive()) {
            ticking = true;
            var _ = channel.eventLoop().schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        ticking = false;
        idleTicks.set(bytes.get() == 0 ? 0 : idleTicks.get() + 1);
        tickLater();
    }

    void close() {
        if (!channel.eventLoop().inEventLoop()) {
            channel.eventLoop().execute(this::close);
        } else if (channel.isOpen()) {
            String line = "closed the connection of {0} to {1}: it left {2} bytes unread, and memory is short";
            HttpConnection.LOG.log(System.Logger.Level.WARNING, line, channel.remoteAddress(), path, bytes.get());
            channel.config().setOption(ChannelOption.SO_LINGER, 0); // frees the socket's buffer too
            var _ = channel.pipeline().context(this).close(); // below TLS, which would wait to send close_notify
        }
    }
}

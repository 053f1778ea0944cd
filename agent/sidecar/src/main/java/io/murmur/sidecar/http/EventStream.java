package io.murmur.sidecar.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Server-sent events on one connection. A comment line is sent as a heartbeat when there are no events. Belongs to the
 * connection's loop.
 */
public final class EventStream {
    private final Channel channel;
    private boolean silent;

    public EventStream(Channel channel) {
        this.channel = channel;
    }

    public Channel channel() {
        return channel;
    }

    /** Starts the heartbeat, and calls {@code end} when the connection ends. */
    public void begin(long heartbeatNanos, Runnable end) {
        var beat = channel.eventLoop()
                .scheduleAtFixedRate(this::beat, heartbeatNanos, heartbeatNanos, TimeUnit.NANOSECONDS);
        var _ = channel.closeFuture().addListener(closed -> {
            end.run();
            beat.cancel(false);
        });
    }

    /** Returns a thread-safe listener that runs {@code task} on the event loop. At most one run is queued at a time. */
    public Runnable coalescing(Runnable task) {
        AtomicBoolean queued = new AtomicBoolean();
        return () -> {
            if (queued.compareAndSet(false, true)) {
                channel.eventLoop().execute(() -> {
                    queued.set(false);
                    task.run();
                });
            }
        };
    }

    /** Returns whether the connection takes more now. */
    public boolean takes() {
        return channel.isActive() && channel.isWritable();
    }

    public void say(String event, String id, String data) {
        silent = false;
        write("event: " + event + "\nid: " + id + "\ndata: " + data + "\n\n");
    }

    public void flush() {
        channel.flush();
    }

    private void beat() {
        if (silent && channel.isWritable()) {
            write(": still here\n\n");
            channel.flush();
        }
        silent = true;
    }

    private void write(String text) {
        ByteBuf buffer = ByteBufUtil.writeUtf8(channel.alloc(), text);
        var _ = channel.write(new DefaultHttpContent(buffer), channel.voidPromise());
    }
}

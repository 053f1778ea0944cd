package io.murmur.sidecar.os.transport;

import io.murmur.config.Sockets;
import io.netty.channel.ChannelFactory;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Creates event loops and channels for the configured transport, NIO or epoll. */
public final class EventLoops {
    static {
        // Otherwise Netty finds SLF4J, which only the ledger needs, and loads it in every agent.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // Netty reads these once, as it creates the first channel id. They are then removed, for an embedding JVM.
        Map<String, String> absent = new HashMap<>();
        // It derives channel ids from a MAC address, and logs a warning on a machine that has only loopback.
        absent.put("io.netty.machineId", "00:00:00:00:00:00:00:01");
        // The events of its allocator would load the flight recorder.
        absent.put("io.netty.jfr.enabled", "false");
        absent.keySet().removeAll(System.getProperties().stringPropertyNames());
        System.getProperties().putAll(absent);
        var _ = DefaultChannelId.newInstance();
        absent.keySet().forEach(System::clearProperty);
    }

    private EventLoops() {}

    /** Resolves {@code auto} to {@link Sockets#NIO} or {@link Sockets#EPOLL} for this machine. */
    public static Sockets resolved(Sockets wanted) {
        return switch (wanted) {
            case AUTO -> Epoll.isAvailable() ? Sockets.EPOLL : Sockets.NIO;
            case NIO, EPOLL -> wanted;
        };
    }

    /** Creates an event loop group of daemon threads. */
    public static EventLoopGroup of(Sockets sockets, int threads, String name) {
        DefaultThreadFactory factory = new DefaultThreadFactory(name, true);
        return resolved(sockets) == Sockets.EPOLL
                ? new Loops(threads, factory, EpollIoHandler.newFactory(), 0)
                : new Loops(threads, factory, NioIoHandler.newFactory(), Loops.ROUNDING_NANOS);
    }

    /**
     * Event loops that poll for I/O every few milliseconds. By default Netty runs queued tasks for up to a second
     * first, so an agent with many writers would respond to probes too late.
     */
    private static final class Loops extends MultiThreadIoEventLoopGroup {
        private static final int TASKS_MAX = Integer.MAX_VALUE;
        private static final long TASKS_MILLIS = 2;

        /** How long a loop without timers waits for I/O. Netty would wake it once a second. */
        private static final long IDLE_NANOS = 10_000_000_000L;

        /** The NIO selector waits for whole milliseconds. Netty rounds to the nearest, and spins for the remainder. */
        private static final long ROUNDING_NANOS = 500_000L;

        Loops(int threads, ThreadFactory factory, IoHandlerFactory sockets, long roundingNanos) {
            super(threads, factory, sockets, roundingNanos);
        }

        @Override
        protected IoEventLoop newChild(Executor executor, IoHandlerFactory sockets, Object... arguments) {
            long roundingNanos = (Long) arguments[0];
            return new SingleThreadIoEventLoop(
                    this, executor, sockets, TASKS_MAX, RejectedExecutionHandlers.reject(), TASKS_MILLIS) {
                @Override
                protected long delayNanos(long nowNanos) {
                    long nanos = nextScheduledTaskDeadlineNanos() == -1 ? IDLE_NANOS : super.delayNanos(nowNanos);
                    return nanos > 0 ? nanos + roundingNanos : 0;
                }
            };
        }
    }

    /** Returns a factory of TCP server channels. */
    public static ChannelFactory<ServerSocketChannel> listeners(Sockets sockets) {
        return resolved(sockets) == Sockets.EPOLL ? EpollServerSocketChannel::new : NioServerSocketChannel::new;
    }

    /** Returns a factory of UDP channels. */
    public static ChannelFactory<DatagramChannel> channels(Sockets sockets) {
        return resolved(sockets) == Sockets.EPOLL ? EpollDatagramChannel::new : NioDatagramChannel::new;
    }

    /** Logs a channel's failure, and returns whether it is an error of the JVM. Any peer can cause the others. */
    public static boolean logFailure(System.Logger log, String message, Throwable cause) {
        boolean error = cause instanceof Error || cause.getCause() instanceof Error; // codecs wrap it
        log.log(error ? System.Logger.Level.ERROR : System.Logger.Level.DEBUG, message, cause);
        return error;
    }
}

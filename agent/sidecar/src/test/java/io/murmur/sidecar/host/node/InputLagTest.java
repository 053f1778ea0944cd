package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Sockets;
import io.murmur.sidecar.os.transport.DatagramPort;
import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.channel.EventLoop;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InputLagTest {
    private static final long STALL_NANOS = 3_000_000_000L;

    private final EventLoop loop = EventLoops.of(Sockets.NIO, 1, "test").next();
    private final InputLag lag = new InputLag(loop);

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private <T> T onLoop(Callable<T> task) throws Exception {
        return loop.submit(task).get();
    }

    /** Returns the lag of a datagram one turn after a stall, in which so many were read. */
    private long afterReading(int datagrams) throws Exception {
        CompletableFuture<Long> next = new CompletableFuture<>();
        assertEquals(STALL_NANOS, onLoop(() -> {
            var _ = lag.onOverdue(STALL_NANOS);
            IntStream.range(0, datagrams).forEach(_ -> lag.onDatagram());
            var _ = loop.schedule(() -> next.complete(lag.onOverdue(0)), 0, TimeUnit.NANOSECONDS);
            return lag.onOverdue(0);
        }));
        return next.get();
    }

    @Test
    void aStallEndsOnceTheSocketIsEmpty() throws Exception {
        assertEquals(0, afterReading(10));
        assertEquals(STALL_NANOS, lag.takePeakNanos());
        assertEquals(-1, lag.takePeakNanos(), "a stall that has not ended must not count as calm");
        lag.onOverdue(0);
        assertEquals(0, lag.takePeakNanos());
    }

    @Test
    void aBacklogOfSeveralReadsIsAsLateAsTheStall() throws Exception {
        assertEquals(STALL_NANOS, afterReading(DatagramPort.READS_MAX));
    }
}

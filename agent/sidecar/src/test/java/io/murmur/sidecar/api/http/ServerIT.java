package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Server behaviour that is independent of any route. */
@Timeout(60)
class ServerIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final RequestThreads threads = new RequestThreads();
    private final Troubles troubles = new Troubles();
    private final OutputBudget output = new OutputBudget(6_000_000, troubles);
    private volatile boolean spinning = true;

    private Listener listener(Route... routes) throws Exception {
        return new Listener("api.bind", ANY, context(routes));
    }

    private ServerContext context(Route... routes) {
        RouteTable table = new RouteTable(List.of(routes));
        RequestGuard guard = new RequestGuard(100, false, List::of);
        return new ServerContext(
                table,
                guard,
                Access.OPEN,
                100,
                BodyBudget.forHeap(100),
                output,
                new Watchers(1),
                threads,
                new Paces(() -> 100),
                null,
                null);
    }

    /** Returns a listener with a short idle timeout. */
    private Listener withShortIdleTimeout(Route... routes) throws Exception {
        return new Listener("api.bind", ANY, context(routes), Duration.ofMillis(500));
    }

    /** Returns a route that blocks until {@code end} is released. */
    private static Route slow(CountDownLatch started, CountDownLatch end) {
        return Route.get("/slow", _ -> {
            started.countDown();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return ApiResponse.json(200, List.of());
        });
    }

    private static RawClient get(Listener listener, String path) throws IOException {
        RawClient wire = new RawClient(listener.bound());
        wire.send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        return wire;
    }

    @AfterEach
    void stop() {
        spinning = false;
        threads.close();
    }

    @Test
    void aHandlerErrorIsA500AndKeepsTheConnectionOpen() throws Exception {
        Route failing = Route.get("/failing", _ -> {
            throw new StackOverflowError("as deep as it goes");
        });
        Route fine = Route.get("/fine", _ -> ApiResponse.json(200, List.of()));
        try (Listener listener = listener(failing, fine);
                RawClient wire = get(listener, "/failing")) {
            assertEquals(500, wire.reply().code());
            wire.send("GET /fine HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertEquals(200, wire.reply().code());
        }
    }

    @Test
    void healthRespondsWhileHandlersOccupyEveryProcessor() throws Exception {
        int busy = 2 * Runtime.getRuntime().availableProcessors();
        CountDownLatch started = new CountDownLatch(1);
        Route slow = Route.get("/slow", _ -> {
            started.countDown();
            while (spinning) {
                Thread.onSpinWait();
            }
            return ApiResponse.json(200, List.of());
        });
        Route health = Route.get(Route.HEALTH, _ -> ApiResponse.json(200, List.of()));
        List<RawClient> waiting = new ArrayList<>();
        try (Listener listener = listener(slow, health)) {
            for (int i = 0; i < busy; i++) {
                waiting.add(get(listener, "/slow"));
            }
            started.await();
            try (RawClient wire = get(listener, Route.HEALTH)) {
                assertEquals(200, wire.reply().code());
            }
            assertTrue(spinning);
            spinning = false;
            for (RawClient wire : waiting) {
                assertEquals(200, wire.reply().code());
                wire.close();
            }
        }
    }

    @Test
    void aConnectionWithAPendingResponseDoesNotTimeOut() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Route fine = Route.get("/fine", _ -> ApiResponse.json(200, List.of()));
        try (Listener listener = withShortIdleTimeout(slow(started, end), fine);
                RawClient waiting = get(listener, "/slow")) {
            started.await();
            for (int i = 0; i < 2; i++) {
                try (RawClient idle = new RawClient(listener.bound())) {
                    assertTrue(idle.ended());
                }
                waiting.send("GET /fine HTTP/1.1\r\nHost: localhost\r\n\r\n");
            }
            end.countDown();
            for (int i = 0; i < 3; i++) {
                assertEquals(200, waiting.reply().code());
            }
            assertTrue(waiting.ended());
        } finally {
            end.countDown();
        }
    }

    @Test
    void aResponseWithoutAThreadTimesOutAndKeepsItsPlace() throws Exception {
        Route stuck = Route.get("/stuck", new Route.AsyncHandler() {
            @Override
            public ApiResponse handle(ApiRequest request) {
                throw new IllegalStateException("the request needs no thread");
            }

            @Override
            public PendingResponse start(ApiRequest request) {
                return new PendingResponse(new CompletableFuture<>(), 1, () -> ApiResponse.json(503, List.of()));
            }
        });
        try (Listener listener = listener(stuck, Route.get("/fine", _ -> ApiResponse.json(200, List.of())));
                RawClient wire = get(listener, "/stuck")) {
            wire.send("GET /fine HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertEquals(503, wire.reply().code());
            assertEquals(200, wire.reply().code());
        }
    }

    @Test
    void detectsADisconnectWhileAResponseIsPending() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        try (Listener listener = withShortIdleTimeout(slow(started, end));
                RawClient gone = get(listener, "/slow")) {
            started.await();
            gone.shutdownOutput();
            assertTrue(gone.ended());
            end.countDown();
        } finally {
            end.countDown();
        }
    }

    @Test
    void namesTheSettingOfAnAddressThatIsInUse() throws Exception {
        try (Listener listener = listener()) {
            HostPort taken = new HostPort("127.0.0.1", listener.bound().getPort());
            ServerContext context = context();
            String message = String.valueOf(
                    assertThrows(IllegalArgumentException.class, () -> new Listener("api.health", taken, context))
                            .getMessage());
            assertTrue(message.startsWith("api.health: cannot listen at 127.0.0.1:" + taken.port()), message);
        }
    }

    @Test
    void aLargeReadIsRefusedUntilAStalledReaderIsClosed() throws Exception {
        try (Listener listener = listener(Route.get("/large", _ -> ApiResponse.bytes(new byte[5_000_000])));
                RawClient stalled = get(listener, "/large")) {
            assertEquals(200, stalled.reply(true).code());
            Eventually.until(() -> {
                try (RawClient other = get(listener, "/large")) {
                    RawClient.Reply reply = other.reply();
                    assertTrue(reply.code() == 429 || reply.body().length() == 5_000_000);
                    return reply.code() == 200;
                }
            });
            assertThrows(IOException.class, stalled::readToEnd);
            assertTrue(troubles.reason(Trouble.BUFFERS).contains("unread"));
        }
    }

    private static Route events(Consumer<EventStream> writer) {
        return Route.get(
                "/events",
                _ -> ApiResponse.stream(channel -> {
                    writer.accept(new EventStream(channel));
                    return () -> {};
                }));
    }

    @Test
    void aLackOfDirectMemoryClosesTheStreamAndIsReported() throws Exception {
        Route route = events(stream -> {
            stream.channel().config().setAllocator(new PooledByteBufAllocator(true) {
                @Override
                protected ByteBuf newDirectBuffer(int initial, int max) {
                    if (initial > 1_000) {
                        throw new OutOfMemoryError("no direct memory");
                    }
                    return super.newDirectBuffer(initial, max);
                }
            });
            stream.send("lost", "x".repeat(2_000));
            stream.send("later", "");
            stream.end();
        });
        try (Listener listener = listener(route);
                RawClient wire = get(listener, "/events")) {
            assertFalse(wire.readToEnd().contains("later"));
            assertTrue(troubles.reason(Trouble.BUFFERS).contains("direct memory"));
        }
    }

    @Test
    void eventsPassProxiesAndReadersOfLines() throws Exception {
        Route route = events(stream -> {
            stream.send("part", "\u0085\u2028\u2029");
            stream.end();
        });
        try (Listener listener = listener(route);
                RawClient wire = get(listener, "/events")) {
            RawClient.Reply reply = wire.reply();
            assertEquals("no", reply.header("X-Accel-Buffering"));
            assertTrue(reply.body().contains("data: \"\\u0085\\u2028\\u2029\"\n"), reply.body());
        }
    }
}

package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BodyBudgetTest {
    private final BodyBudget bodies = new BodyBudget(1_000);

    @Test
    void limitsTheTotalSizeOfBodiesAcrossConnections() {
        EmbeddedChannel first = connection();
        assertTrue(put(first, 600).decoderResult().isSuccess());
        EmbeddedChannel second = connection();
        assertInstanceOf(
                BodyBudget.ExhaustedException.class,
                put(second, 600).decoderResult().cause());
        assertTrue(put(connection(), 400).decoderResult().isSuccess());
    }

    @Test
    void releasesMemoryAfterAResponseAndOnClose() {
        EmbeddedChannel first = connection();
        put(first, 1_000);
        assertFalse(bodies.tryReserve(1));
        first.read(); // the response is written and the next request is read
        put(first, 900);
        assertFalse(bodies.tryReserve(101));
        assertEquals(false, first.finishAndReleaseAll());
        assertTrue(bodies.tryReserve(1_000));
    }

    @Test
    void aLargeFrameWaitsForMemoryWhichAStalledOneLoses() {
        BodyBudget budget = new BodyBudget(100_000);
        EmbeddedChannel stalled = new EmbeddedChannel(new FrameDecoder(budget));
        EmbeddedChannel waiting = new EmbeddedChannel(new FrameDecoder(budget));
        stalled.writeInbound(Unpooled.copyInt(100_000));
        waiting.writeInbound(Unpooled.copyInt(100_000));
        assertTrue(stalled.config().isAutoRead());
        assertFalse(waiting.config().isAutoRead());

        for (EmbeddedChannel channel : List.of(stalled, waiting)) {
            channel.advanceTimeBy(2, TimeUnit.MINUTES);
            channel.runPendingTasks();
        }
        assertFalse(stalled.isOpen());
        assertTrue(waiting.config().isAutoRead());
        assertFalse(budget.tryReserve(1));

        assertTrue(waiting.writeInbound(Unpooled.wrappedBuffer(new byte[100_000])));
        assertTrue(budget.tryReserve(100_000));
        assertTrue(waiting.finishAndReleaseAll());
    }

    private EmbeddedChannel connection() {
        EmbeddedChannel channel = new EmbeddedChannel(new RequestAssembler(1_000, bodies, head -> false));
        channel.config().setAutoRead(false);
        channel.read();
        return channel;
    }

    private static HttpRequest request(int bytes) {
        HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.PUT, "/");
        HttpUtil.setContentLength(request, bytes);
        return request;
    }

    private static FullHttpRequest put(EmbeddedChannel channel, int bytes) {
        channel.writeInbound(request(bytes), new DefaultLastHttpContent(Unpooled.wrappedBuffer(new byte[bytes])));
        return channel.readInbound();
    }
}

package io.murmur.telemetry.recent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SpanBufferProperties {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final long RETENTION = 1_000;

    private static BufferedSpan span(long id, int keyBytes) {
        return new BufferedSpan(
                id,
                id / 2,
                "create",
                List.of(SpanKind.values()).get((int) (id % 5)),
                id,
                2 * id,
                id % 2 == 0,
                Map.of("key", "k".repeat(keyBytes), "count", -id, "delay", id / 3., "flag", id % 3 == 0, "é", "🦉"),
                List.of(new BufferedSpan.Link(TRACE, id)));
    }

    @Property
    void keepsTheLatestSpansUnchangedWithinItsSize(
            @ForAll @Size(max = 60) List<@IntRange(max = 3_000) Integer> sizes,
            @ForAll @IntRange(min = 1, max = 20_000) int bytesMax) {
        AtomicLong clock = new AtomicLong();
        SpanBuffer buffer = new SpanBuffer(bytesMax, RETENTION, clock::get);
        List<BufferedSpan> added = new ArrayList<>();

        for (int size : sizes) {
            added.add(span(clock.incrementAndGet(), size));
            buffer.add(TRACE, added.getLast());
        }

        List<BufferedSpan> kept = buffer.spans(TRACE);
        int evicted = added.size() - kept.size();
        assertEquals(added.subList(evicted, added.size()), kept);
        int keptBytes = sizes.stream().skip(evicted).mapToInt(size -> size).sum();
        assertTrue(keptBytes <= bytesMax);
        assertTrue(
                evicted == 0 || keptBytes + sizes.get(evicted - 1) + 400L * (kept.size() + 1) > bytesMax,
                "evicted too much");
        assertEquals(kept.size(), buffer.completeForNanos(), "one span was added in each nanosecond");
    }

    @Property
    void aGuestsSpanKeepsItsAge(@ForAll @IntRange(min = 990, max = 1_010) int age) {
        AtomicLong clock = new AtomicLong();
        SpanBuffer job = new SpanBuffer(1 << 20, RETENTION, clock::get);
        SpanBuffer keeper = new SpanBuffer(1 << 20, RETENTION, clock::get);
        job.add(TRACE, span(1, 1));
        clock.set(600);
        keeper.keep(7, "job", 0, 0, job.latest(1 << 20));

        clock.set(age);
        keeper.expire();

        assertEquals(age < RETENTION, keeper.has(TRACE));
    }

    @Property
    void guestsShareTheSizeAndLeaveHalfToTheAgent(@ForAll @Size(max = 30) List<@IntRange(max = 30) Integer> counts) {
        SpanBuffer keeper = new SpanBuffer(20_000, RETENTION, () -> 0);
        for (int id = 1; id <= 7; id++) {
            keeper.add(TRACE, span(id, 1_000));
        }
        for (int count : counts) {
            SpanBuffer job = new SpanBuffer(1 << 20, RETENTION, () -> 0);
            for (int id = 1; id <= count; id++) {
                job.add(TRACE, span(id, 1_000));
            }
            keeper.keep(count, "job", 0, 0, job.latest(1 << 20));
        }

        assertEquals(7, keeper.spans(TRACE).size());
        assertTrue(keeper.guests(TRACE).stream()
                        .mapToInt(guest -> guest.buffer().spans(TRACE).size())
                        .sum()
                <= 13);
    }

    @Property
    void aSpanExpiresAfterTheRetention(@ForAll @IntRange(min = 990, max = 1_010) int age) {
        AtomicLong clock = new AtomicLong();
        SpanBuffer buffer = new SpanBuffer(1 << 20, RETENTION, clock::get);
        buffer.add(TRACE, span(1, 1));

        clock.set(age);
        buffer.expire();

        assertEquals(age < RETENTION, buffer.has(TRACE));
    }

    @Property
    void aDamagedSpanIsRefusedOrHasValidTimes(@ForAll @IntRange(max = 140) int position, @ForAll byte value) {
        byte[] bytes = span(7, 10).write(new RecordWriter()).toArray();
        bytes[position % bytes.length] = value;
        RecordReader from = new RecordReader(bytes, 0, bytes.length);

        BufferedSpan read = BufferedSpan.read(from);

        assertTrue(!from.isComplete() || (0 <= read.startNanos() && read.startNanos() <= read.endNanos()));
    }
}

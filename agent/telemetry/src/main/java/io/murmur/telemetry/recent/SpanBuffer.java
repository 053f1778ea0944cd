package io.murmur.telemetry.recent;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** An agent's latest spans, up to a size and an age. The oldest are evicted first. Thread-safe. */
public final class SpanBuffer {

    /** What a span takes besides its encoding. */
    private static final int OVERHEAD_BYTES = 144;

    private final long bytesMax;
    private final long retentionNanos;
    private final LongSupplier clock;
    private final Deque<Slot> slots = new ArrayDeque<>(0);
    private long bytes;
    private final long createdNanos;
    private long completeSinceNanos;
    private volatile Map<String, Object> resource = Map.of();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Slot(String trace, long addedNanos, byte[] span) {}

    /**
     * Creates an empty buffer.
     *
     * @param clock monotonic, in nanoseconds
     */
    public SpanBuffer(long bytesMax, long retentionNanos, LongSupplier clock) {
        this.bytesMax = bytesMax;
        this.retentionNanos = retentionNanos;
        this.clock = clock;
        this.createdNanos = clock.getAsLong();
        this.completeSinceNanos = createdNanos;
    }

    public synchronized void add(String trace, BufferedSpan span) {
        byte[] encoded = span.write(new RecordWriter()).toArray();
        slots.add(new Slot(trace, clock.getAsLong(), encoded));
        bytes += OVERHEAD_BYTES + encoded.length;
        while (bytes > bytesMax) {
            evictOldest();
        }
    }

    /** Evicts the spans that are older than the retention. */
    public synchronized void expire() {
        while (!slots.isEmpty() && clock.getAsLong() - slots.getFirst().addedNanos >= retentionNanos) {
            evictOldest();
        }
    }

    public synchronized void clear() {
        while (!slots.isEmpty()) {
            evictOldest();
        }
    }

    private void evictOldest() {
        Slot oldest = slots.removeFirst();
        bytes -= OVERHEAD_BYTES + oldest.span.length;
        completeSinceNanos = Math.max(completeSinceNanos, oldest.addedNanos);
    }

    /** Notes that a span was dropped before it got here. */
    public synchronized void onDropped() {
        completeSinceNanos = clock.getAsLong();
    }

    /** Returns for how long no span has been lost: since the latest that was evicted or dropped, or since the start. */
    public synchronized long completeForNanos() {
        return clock.getAsLong() - completeSinceNanos;
    }

    public long ageNanos() {
        return clock.getAsLong() - createdNanos;
    }

    public synchronized boolean has(String trace) {
        return slots.stream().anyMatch(slot -> slot.trace.equals(trace));
    }

    /** Returns the spans of a trace, in the order in which they were added. */
    public List<BufferedSpan> spans(String trace) {
        return traces(trace::equals).getOrDefault(trace, List.of());
    }

    /** Returns the spans of some traces, by trace id. The trace that was added first is first. */
    public SequencedMap<String, List<BufferedSpan>> traces(Predicate<String> wanted) {
        List<Slot> all;
        synchronized (this) { // an event loop may wait to add a span, so decoding needs no lock
            all = List.copyOf(slots);
        }
        SequencedMap<String, List<BufferedSpan>> traces = new LinkedHashMap<>();
        for (Slot slot : all) {
            if (wanted.test(slot.trace)) {
                traces.computeIfAbsent(slot.trace, _ -> new ArrayList<>())
                        .add(BufferedSpan.read(new RecordReader(slot.span, 0, slot.span.length)));
            }
        }
        return traces;
    }

    /** Returns the attributes of the spans' resource; none before the first span. */
    public Map<String, Object> resource() {
        return resource;
    }

    void resource(Map<String, Object> attributes) {
        resource = attributes;
    }
}

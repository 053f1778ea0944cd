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

/**
 * An agent's latest spans, up to a size and an age. The oldest are evicted first. The spans of agents that have left,
 * its <em>guests</em>, may displace the agent's own from half of it. Thread-safe.
 */
public final class SpanBuffer {

    /** What a span takes besides its encoding. */
    private static final int OVERHEAD_BYTES = 144;

    /** What a guest takes besides its spans and resource. */
    private static final int GUEST_BYTES = 512;

    private final long bytesMax;
    private final long retentionNanos;
    private final LongSupplier clock;
    private final Deque<Slot> slots = new ArrayDeque<>(0);
    private final Deque<Guest> guests = new ArrayDeque<>(0);
    private long bytes;
    private long guestBytes;
    private final long createdNanos;
    private long completeSinceNanos;
    private volatile Map<String, Object> resource = Map.of();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Slot(String trace, long addedNanos, byte[] span) {
        BufferedSpan read() {
            return BufferedSpan.read(new RecordReader(span, 0, span.length));
        }
    }

    /**
     * An agent that has left its spans here.
     *
     * @param aheadNanos how far its clock was ahead of this agent's
     */
    public record Guest(long id, String name, long group, long aheadNanos, SpanBuffer buffer) {}

    /** A span, and how long ago it ended. */
    public record Aged(String trace, long ageNanos, BufferedSpan span) {}

    /**
     * The contents of a buffer. Its times are ages, so they need no common clock.
     *
     * @param spans the oldest first
     */
    public record Contents(long ageNanos, long completeForNanos, Map<String, Object> resource, List<Aged> spans) {}

    /**
     * Creates an empty buffer.
     *
     * @param clock monotonic, in nanoseconds
     */
    public SpanBuffer(long bytesMax, long retentionNanos, LongSupplier clock) {
        this(bytesMax, retentionNanos, clock, 0);
    }

    private SpanBuffer(long bytesMax, long retentionNanos, LongSupplier clock, long ageNanos) {
        this.bytesMax = bytesMax;
        this.retentionNanos = retentionNanos;
        this.clock = clock;
        this.createdNanos = clock.getAsLong() - ageNanos;
        this.completeSinceNanos = createdNanos;
    }

    public synchronized void add(String trace, BufferedSpan span) {
        add(trace, span, clock.getAsLong());
    }

    private void add(String trace, BufferedSpan span, long addedNanos) {
        byte[] encoded = span.write(new RecordWriter()).toArray();
        slots.add(new Slot(trace, addedNanos, encoded));
        bytes += OVERHEAD_BYTES + encoded.length;
        makeRoom();
    }

    private void makeRoom() {
        while (bytes + guestBytes > bytesMax) {
            if (guestBytes > bytesMax / 2) {
                guestBytes -= guests.removeFirst().buffer.bytes;
            } else {
                evictOldest();
            }
        }
    }

    /** Returns the latest of the agent's own spans whose encodings fit in a size. */
    public synchronized Contents latest(int bytesWanted) {
        long now = clock.getAsLong();
        long sinceNanos = completeSinceNanos;
        List<Aged> spans = new ArrayList<>();
        long left = bytesWanted;
        for (Slot slot : slots.reversed()) {
            left -= OVERHEAD_BYTES + slot.span.length;
            if (left < 0) {
                sinceNanos = Math.max(sinceNanos, slot.addedNanos);
                break;
            }
            spans.add(new Aged(slot.trace, now - slot.addedNanos, slot.read()));
        }
        return new Contents(now - createdNanos, now - sinceNanos, resource, spans.reversed());
    }

    /** Keeps the latest spans of an agent that leaves, for the rest of their retention. */
    public void keep(long id, String name, long group, long aheadNanos, Contents contents) {
        long now = clock.getAsLong();
        int fixedBytes = GUEST_BYTES
                + BufferedSpan.write(new RecordWriter(), contents.resource).length();
        if (fixedBytes > bytesMax / 2) {
            return;
        }
        SpanBuffer kept = new SpanBuffer(bytesMax / 2, retentionNanos, clock, contents.ageNanos);
        kept.completeSinceNanos = now - contents.completeForNanos;
        kept.resource = contents.resource;
        kept.bytes = fixedBytes;
        contents.spans.forEach(aged -> kept.add(aged.trace, aged.span, now - aged.ageNanos));
        synchronized (this) {
            guests.add(new Guest(id, name, group, aheadNanos, kept));
            expire();
            makeRoom();
        }
    }

    /** Returns the guests that have spans of a trace, the oldest first. */
    public synchronized List<Guest> guests(String trace) {
        return guests.stream().filter(guest -> guest.buffer.has(trace)).toList();
    }

    /** Evicts the spans that are older than the retention. */
    public synchronized void expire() {
        while (!slots.isEmpty() && clock.getAsLong() - slots.getFirst().addedNanos >= retentionNanos) {
            evictOldest();
        }
        guests.forEach(guest -> guest.buffer.expire());
        guests.removeIf(guest -> guest.buffer.slots.isEmpty());
        guestBytes = guests.stream().mapToLong(guest -> guest.buffer.bytes).sum();
    }

    public synchronized void clear() {
        guests.clear();
        guestBytes = 0;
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
        return slots.stream().anyMatch(slot -> slot.trace.equals(trace))
                || !guests(trace).isEmpty();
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
                traces.computeIfAbsent(slot.trace, _ -> new ArrayList<>()).add(slot.read());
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

package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Part;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives one request or response. The receiver asks for the parts, and again for each that is late, so the sender
 * needs no timer. It can therefore bound the parts in flight from all senders together, which keeps its socket free
 * for heartbeats.
 */
final class Inflow {
    /** The parts that a sender sends unasked, as bits. A short body then takes one round trip. */
    static final long UNASKED = 0b1111;

    private static final int WINDOW = 64;
    private static final int WINDOW_OF_ALL = 256;

    /** Fewer parts are not worth a request, unless they are the last. */
    private static final int BATCH = 16;

    private static final int BACKOFF_MAX = 3;

    private final CallContext context;
    private final Peer from;
    private final CallId id;
    private final boolean atCaller;
    private final byte[] bytes;
    private final BitSet missing = new BitSet();
    private final BitSet toRequest = new BitSet();
    private final Queue<Batch> inFlight = new ArrayDeque<>(2);
    private int partsInFlight;

    /** The consecutive timeouts during which nothing arrived. */
    private int stalls;

    private long progressNanos;

    /** The parts of one request that have not arrived. */
    private static final class Batch {
        final int first;
        final long sentNanos;
        long bits;

        Batch(int first, long bits, long sentNanos) {
            this.first = first;
            this.bits = bits;
            this.sentNanos = sentNanos;
        }
    }

    /** Starts with the first part to arrive, which the caller must then {@link #accept}. */
    Inflow(CallContext context, Peer from, Part part) {
        this.context = context;
        this.from = from;
        this.id = part.id();
        this.atCaller = !part.fromCaller();
        this.bytes = new byte[part.total()];
        missing.set(0, Math.ceilDiv(part.total(), id.partBytes()));
        toRequest.or(missing);
        var _ = take(Long.bitCount(UNASKED));
        context.inflows.add(this);
        context.hold(bytes.length);
    }

    /** Returns the whole once this part completes it. The caller must then {@link #close} the transfer. */
    @Nullable
    Bytes accept(Part part) {
        if (part.total() != bytes.length || !missing.get(part.index())) {
            return null;
        }
        part.bytes().copyTo(bytes, part.index() * id.partBytes());
        missing.clear(part.index());
        toRequest.clear(part.index());
        for (Batch batch : inFlight) {
            int bit = part.index() - batch.first;
            if (bit >= 0 && bit < Long.SIZE && (batch.bits & 1L << bit) != 0) {
                batch.bits &= ~(1L << bit);
                partsInFlight--;
            }
        }
        inFlight.removeIf(batch -> batch.bits == 0);
        progressNanos = context.local.nowNanos();
        stalls = 0;
        return missing.isEmpty() ? Bytes.of(bytes) : null;
    }

    void close() {
        context.inflows.remove(this);
        context.hold(-bytes.length);
    }

    /** Counts the parts that are overdue as lost. */
    void tick(long nowNanos) {
        long timeoutNanos = context.retryNanos() << stalls;
        boolean stalled = false;
        while (!inFlight.isEmpty() && inFlight.element().sentNanos + timeoutNanos <= nowNanos) {
            Batch lost = inFlight.remove();
            for (long bits = lost.bits; bits != 0; bits &= bits - 1) {
                toRequest.set(lost.first + Long.numberOfTrailingZeros(bits));
                partsInFlight--;
            }
            stalled |= progressNanos + timeoutNanos <= nowNanos;
        }
        stalls = Math.min(BACKOFF_MAX, stalls + (stalled ? 1 : 0));
        if (!inFlight.isEmpty()) {
            context.wakeAround(inFlight.element().sentNanos + (context.retryNanos() << stalls));
        }
    }

    /** Fills the windows of transfers, oldest first. A silent sender is asked for one part at a time. */
    static void requestParts(Set<Inflow> inflows) {
        int free = WINDOW_OF_ALL;
        for (Inflow inflow : inflows) {
            free -= inflow.partsInFlight;
        }
        for (Inflow inflow : inflows) {
            int window = inflow.stalls > 0 ? 1 : WINDOW;
            while (!inflow.toRequest.isEmpty()) {
                int count = Math.min(Math.min(window, BATCH), inflow.toRequest.cardinality());
                if (count > Math.min(free, window - inflow.partsInFlight)) {
                    break;
                }
                Batch batch = inflow.take(count);
                inflow.context.send(inflow.from, new Want(inflow.id, inflow.atCaller, batch.first, batch.bits));
                free -= Long.bitCount(batch.bits);
            }
        }
    }

    /** Marks up to this many of the first parts to request as in flight. */
    private Batch take(int count) {
        Batch batch = new Batch(toRequest.nextSetBit(0), 0, context.local.nowNanos());
        for (int part = batch.first;
                part >= 0 && part < batch.first + Long.SIZE && Long.bitCount(batch.bits) < count;
                part = toRequest.nextSetBit(part)) {
            toRequest.clear(part);
            batch.bits |= 1L << (part - batch.first);
            partsInFlight++;
        }
        inFlight.add(batch);
        context.wakeAround(batch.sentNanos + (context.retryNanos() << stalls));
        return batch;
    }
}

package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Fragment;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives one request or response. The receiver asks for the fragments, and again for each that is late, so the sender
 * needs no timer. It can therefore bound the fragments in flight from all senders together, which keeps its socket free
 * for heartbeats.
 */
final class BodyReceiver {
    /** The fragments that a sender sends unasked, as bits. A short body then takes one round trip. */
    static final long UNASKED = 0b1111;

    private static final int WINDOW = 64;
    private static final int WINDOW_OF_ALL = 256;

    /** Fewer fragments are not worth a request, unless they are the last. */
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
    private int fragmentsInFlight;

    /** The consecutive timeouts during which nothing arrived. */
    private int stalls;

    private long progressNanos;

    /** The fragments of one request that have not arrived. */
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

    /** Starts with the first fragment to arrive, which the caller must then {@link #accept}. */
    BodyReceiver(CallContext context, Peer from, Fragment fragment) {
        this.context = context;
        this.from = from;
        this.id = fragment.id();
        this.atCaller = !fragment.fromCaller();
        this.bytes = new byte[fragment.total()];
        missing.set(0, Math.ceilDiv(fragment.total(), id.fragmentBytes()));
        toRequest.or(missing);
        var _ = take(Long.bitCount(UNASKED));
        context.receivers.add(this);
        context.hold(bytes.length);
    }

    /** Returns the whole once this fragment completes it. The caller must then {@link #close} the transfer. */
    @Nullable
    Bytes accept(Fragment fragment) {
        if (fragment.total() != bytes.length || !missing.get(fragment.index())) {
            return null;
        }
        fragment.bytes().copyTo(bytes, fragment.index() * id.fragmentBytes());
        missing.clear(fragment.index());
        toRequest.clear(fragment.index());
        for (Batch batch : inFlight) {
            int bit = fragment.index() - batch.first;
            if (bit >= 0 && bit < Long.SIZE && (batch.bits & 1L << bit) != 0) {
                batch.bits &= ~(1L << bit);
                fragmentsInFlight--;
            }
        }
        inFlight.removeIf(batch -> batch.bits == 0);
        progressNanos = context.local.nowNanos();
        stalls = 0;
        return missing.isEmpty() ? Bytes.of(bytes) : null;
    }

    void close() {
        context.receivers.remove(this);
        context.hold(-bytes.length);
    }

    /** Counts the fragments that are overdue as lost. */
    void tick(long nowNanos) {
        long timeoutNanos = context.retryNanos() << stalls;
        boolean stalled = false;
        while (!inFlight.isEmpty() && inFlight.element().sentNanos + timeoutNanos <= nowNanos) {
            Batch lost = inFlight.remove();
            for (long bits = lost.bits; bits != 0; bits &= bits - 1) {
                toRequest.set(lost.first + Long.numberOfTrailingZeros(bits));
                fragmentsInFlight--;
            }
            stalled |= progressNanos + timeoutNanos <= nowNanos;
        }
        stalls = Math.min(BACKOFF_MAX, stalls + (stalled ? 1 : 0));
        if (!inFlight.isEmpty()) {
            context.wakeAround(inFlight.element().sentNanos + (context.retryNanos() << stalls));
        }
    }

    /** Fills the windows of transfers, oldest first. A silent sender is asked for one fragment at a time. */
    static void requestFragments(Set<BodyReceiver> receivers) {
        int free = WINDOW_OF_ALL;
        for (BodyReceiver receiver : receivers) {
            free -= receiver.fragmentsInFlight;
        }
        for (BodyReceiver receiver : receivers) {
            int window = receiver.stalls > 0 ? 1 : WINDOW;
            while (!receiver.toRequest.isEmpty()) {
                int count = Math.min(Math.min(window, BATCH), receiver.toRequest.cardinality());
                if (count > Math.min(free, window - receiver.fragmentsInFlight)) {
                    break;
                }
                Batch batch = receiver.take(count);
                receiver.context.send(receiver.from, new Want(receiver.id, receiver.atCaller, batch.first, batch.bits));
                free -= Long.bitCount(batch.bits);
            }
        }
    }

    /** Marks up to this many of the first fragments to request as in flight. */
    private Batch take(int count) {
        Batch batch = new Batch(toRequest.nextSetBit(0), 0, context.local.nowNanos());
        for (int fragment = batch.first;
                fragment >= 0 && fragment < batch.first + Long.SIZE && Long.bitCount(batch.bits) < count;
                fragment = toRequest.nextSetBit(fragment)) {
            toRequest.clear(fragment);
            batch.bits |= 1L << (fragment - batch.first);
            fragmentsInFlight++;
        }
        inFlight.add(batch);
        context.wakeAround(batch.sentNanos + (context.retryNanos() << stalls));
        return batch;
    }
}

package io.murmur.sidecar.host.node;

import io.murmur.protocol.wire.DatagramPeek;
import io.murmur.protocol.wire.Family;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of work that is deferred so that probes and elections are handled first. It advances in windows: the
 * datagrams of a window are prepared together, perhaps on another thread, and then handled in order. Greetings, and requests
 * or urgent entries that would wait behind a backlog, each have a queue and a time slice of their own, so that no kind holds up another. Confined to the event loop.
 */
final class DeferredWork {
    /** About 5 MB of datagrams. Delayed responses slow the senders down long before this is reached. */
    private static final int CAPACITY = 4_096;
    /** How long deferred work may run before the event loop polls for probes. */
    private static final long SLICE_NANOS = 1_000_000;

    /** A backlog of greetings may use a further slice for each batch of this size. */
    private static final int GREETINGS_PER_SLICE = 8;

    private static final int GREETING_SLICES_MAX = 20;

    private static final int REQUEST_SLICES_MAX = 100;

    /** Small enough that the caches still hold a window's entries and signatures when it is handled. */
    private static final int WINDOW_MAX = 64;

    private final Queue<Work> queue = new ArrayDeque<>();
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private final Queue<Runnable> greetings = new ArrayDeque<>();
    private final Function<List<byte[]>, CompletableFuture<?>> prepare;
    private CompletableFuture<?> prepared = CompletableFuture.completedFuture(null);

    /** The number of items at the head of the queue that belong to the current window. */
    private int window;

    private final LongSupplier nanos;

    /** Whether the last time slice left work undone. */
    private boolean behind;

    /** When requests last ran. */
    private long servedNanos;

    /** When greetings last ran. */
    private long greetedNanos;

    /** @param datagram null for a timer */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Work(Runnable task, byte @Nullable [] datagram) {}

    /** @param prepare if its result is not done at once, it must arrange a call of {@link #runSlice} for when it is */
    DeferredWork(LongSupplier nanos, Function<List<byte[]>, CompletableFuture<?>> prepare) {
        this.nanos = nanos;
        this.prepare = prepare;
        this.greetedNanos = nanos.getAsLong();
        this.servedNanos = greetedNanos;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /**
     * Returns whether a datagram must be handled at once. A probe always is. The tree's messages keep their place
     * unless there is a backlog, which can last for seconds while a new agent verifies the swarm's entries.
     */
    boolean isBypassedBy(byte[] bytes, int offset, int length) {
        return DatagramPeek.isProbe(bytes, offset, length)
                || (behind && DatagramPeek.hasExtension(bytes, offset, length, Family::isUrgent));
    }

    void add(Runnable work) {
        queue.add(new Work(work, null));
    }

    /** Adds the work that handles a datagram. Returns false if there is no room. */
    boolean add(byte[] datagram, Runnable work) {
        if ((behind || !requests.isEmpty()) && isAwaited(datagram)) {
            return requests.size() < CAPACITY && requests.add(work);
        }
        return queue.size() < CAPACITY && queue.add(new Work(work, datagram));
    }

    private static boolean isAwaited(byte[] datagram) {
        return DatagramPeek.isRequest(datagram, 0, datagram.length)
                || DatagramPeek.hasUrgentEntry(datagram, 0, datagram.length);
    }

    /** Returns false if there is no room. */
    boolean addGreeting(Runnable greeting) {
        return greetings.size() < CAPACITY && greetings.add(greeting);
    }

    /** Runs each queue for one time slice. Returns whether more is ready to run. */
    boolean runSlice() {
        long end = nanos.getAsLong() + SLICE_NANOS;
        while (!queue.isEmpty() && nanos.getAsLong() - end < 0 && prepared.isDone()) {
            if (window == 0) {
                openWindow();
            } else {
                window--;
                queue.remove().task().run();
            }
        }
        behind = !queue.isEmpty();
        runRequests();
        if (!greetings.isEmpty()) {
            runGreetings();
        }
        return !greetings.isEmpty() || !requests.isEmpty() || (!queue.isEmpty() && prepared.isDone());
    }

    /**
     * They may run for as long as they have waited, which is about half of the loop's time at most. A starved event
     * loop turns too seldom for one slice to keep up.
     */
    private void runRequests() {
        long start = nanos.getAsLong();
        long end = start + Math.clamp(start - servedNanos, SLICE_NANOS, REQUEST_SLICES_MAX * SLICE_NANOS);
        servedNanos = start;
        while (!requests.isEmpty() && servedNanos - end < 0) {
            requests.remove().run();
            servedNanos = nanos.getAsLong();
        }
    }

    /** A backlog may run for as long as it has waited, or a seed on a slow event loop would let its cookies expire. */
    private void runGreetings() {
        long start = nanos.getAsLong();
        int slices = Math.clamp(greetings.size() / GREETINGS_PER_SLICE, 1, GREETING_SLICES_MAX);
        long end = start + Math.clamp(start - greetedNanos, SLICE_NANOS, slices * SLICE_NANOS);
        do {
            greetings.remove().run();
            greetedNanos = nanos.getAsLong();
        } while (!greetings.isEmpty() && greetedNanos - end < 0);
    }

    private void openWindow() {
        window = Math.min(queue.size(), WINDOW_MAX);
        List<byte[]> datagrams = new ArrayList<>(window);
        Iterator<Work> items = queue.iterator();
        for (int i = 0; i < window; i++) {
            byte[] datagram = items.next().datagram();
            if (datagram != null) {
                datagrams.add(datagram);
            }
        }
        prepared = prepare.apply(datagrams);
    }

    void clear() {
        queue.clear();
        requests.clear();
        greetings.clear();
        window = 0;
        behind = false;
    }
}

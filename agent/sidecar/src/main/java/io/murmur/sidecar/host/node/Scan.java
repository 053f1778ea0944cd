package io.murmur.sidecar.host.node;

import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A long loop of one request. Virtual threads are not preempted, so it yields regularly to other requests. */
public final class Scan {
    private static final int STEPS_PER_TURN = 512;

    private int steps;

    public static <T> Stream<T> of(Iterable<T> items) {
        return of(StreamSupport.stream(items.spliterator(), false));
    }

    public static <T> Stream<T> of(Stream<T> items) {
        Scan scan = new Scan();
        return items.peek(_ -> scan.step());
    }

    public void step() {
        if (++steps % STEPS_PER_TURN == 0 && Thread.currentThread().isVirtual()) {
            // After Thread.yield, a carrier keeps serving the queue of the threads that yield, and no new request.
            LockSupport.parkNanos(1);
        }
    }
}

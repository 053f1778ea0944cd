package io.murmur.sidecar.host.node;

import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A long loop of one request. Virtual threads are not preempted, so it yields regularly to other requests. */
public final class Scan {
    private static final int STEPS_PER_TURN = 128;

    private int steps;

    public static <T> Stream<T> of(Iterable<T> items) {
        return of(StreamSupport.stream(items.spliterator(), false));
    }

    public static <T> Stream<T> of(Stream<T> items) {
        Scan scan = new Scan();
        return items.peek(_ -> scan.step());
    }

    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread does give up its carrier
    public void step() {
        if (++steps % STEPS_PER_TURN == 0 && Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
    }
}

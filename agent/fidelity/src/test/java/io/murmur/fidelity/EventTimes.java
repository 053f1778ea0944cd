package io.murmur.fidelity;

import io.murmur.protocol.host.Event;
import io.murmur.sidecar.node.Observer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Notes which agents have told an awaited event, and when, and counts what all of them send. */
final class Sightings {
    /** What IP and UDP add to a datagram. */
    private static final int HEADERS_BYTES = 28;

    private final Map<Integer, Long> told = new HashMap<>();
    private final LongAdder datagrams = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private volatile Predicate<Event> wanted = event -> false;

    /** Makes the observer of an agent. */
    Observer of(int agent) {
        return new Observer() {
            @Override
            public void event(Event event) {
                if (wanted.test(event)) {
                    note(agent, System.nanoTime());
                }
            }

            @Override
            public void sent(int length) {
                datagrams.increment();
                bytes.add(length + HEADERS_BYTES);
            }
        };
    }

    private synchronized void note(int agent, long nowNanos) {
        told.putIfAbsent(agent, nowNanos);
    }

    synchronized void await(Predicate<Event> next) {
        wanted = next;
        told.clear();
    }

    synchronized int count() {
        return told.size();
    }

    synchronized long firstNanos() {
        return told.values().stream().mapToLong(nanos -> nanos).min().orElseThrow();
    }

    synchronized long lastNanos() {
        return told.values().stream().mapToLong(nanos -> nanos).max().orElseThrow();
    }

    long datagrams() {
        return datagrams.sum();
    }

    long bytes() {
        return bytes.sum();
    }
}

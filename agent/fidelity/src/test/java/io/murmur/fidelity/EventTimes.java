package io.murmur.fidelity;

import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.node.Observer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Records when each agent first reports an awaited event, and counts the traffic of all agents. */
final class EventTimes {
    /** The size of the IP and UDP headers. */
    private static final int HEADERS_BYTES = 28;

    private final Map<Integer, Long> firstSeen = new HashMap<>();
    private final LongAdder datagrams = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private volatile Predicate<Event> wanted = event -> false;

    /** Returns the observer for an agent. */
    Observer of(int agent) {
        return new Observer() {
            @Override
            public void event(Event event) {
                if (wanted.test(event)) {
                    record(agent, System.nanoTime());
                }
            }

            @Override
            public void sent(int length) {
                datagrams.increment();
                bytes.add(length + HEADERS_BYTES);
            }
        };
    }

    private synchronized void record(int agent, long nowNanos) {
        firstSeen.putIfAbsent(agent, nowNanos);
    }

    synchronized void await(Predicate<Event> next) {
        wanted = next;
        firstSeen.clear();
    }

    synchronized int count() {
        return firstSeen.size();
    }

    synchronized long firstNanos() {
        return firstSeen.values().stream().mapToLong(nanos -> nanos).min().orElseThrow();
    }

    synchronized long lastNanos() {
        return firstSeen.values().stream().mapToLong(nanos -> nanos).max().orElseThrow();
    }

    long datagrams() {
        return datagrams.sum();
    }

    long bytes() {
        return bytes.sum();
    }
}

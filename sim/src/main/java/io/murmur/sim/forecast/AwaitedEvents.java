package io.murmur.sim.forecast;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.EventSink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Records which agents have emitted an awaited event, and when. The awaited event changes only between intervals. */
final class AwaitedEvents implements EventSink.Factory {
    private final List<ShardSink> sinks = new ArrayList<>();
    private Filter filter = (agent, event) -> false;

    /** Matches the awaited event. */
    @FunctionalInterface
    interface Filter {
        boolean matches(int agent, Event event);
    }

    /** The events of one shard's agents. */
    private final class ShardSink implements EventSink {
        private final BitSet agents = new BitSet();
        private long firstNanos = Long.MAX_VALUE;
        private long lastNanos = Long.MIN_VALUE;

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (!filter.matches(agent, event) || agents.get(agent)) {
                return;
            }
            agents.set(agent);
            lastNanos = Math.max(lastNanos, nowNanos);
            firstNanos = Math.min(firstNanos, nowNanos);
        }

        private void clear() {
            agents.clear();
            firstNanos = Long.MAX_VALUE;
            lastNanos = Long.MIN_VALUE;
        }
    }

    @Override
    public EventSink open(int first, int count) {
        ShardSink sink = new ShardSink();
        sinks.add(sink);
        return sink;
    }

    /** Clears the records and starts waiting for another event. */
    void await(Filter next) {
        filter = next;
        sinks.forEach(ShardSink::clear);
    }

    /** Returns how many agents have emitted the event. */
    int count() {
        return sinks.stream().mapToInt(sink -> sink.agents.cardinality()).sum();
    }

    /** Returns when the first agent emitted the event. */
    long firstNanos() {
        return sinks.stream().mapToLong(sink -> sink.firstNanos).min().orElseThrow();
    }

    /** Returns when the last agent emitted the event. */
    long lastNanos() {
        return sinks.stream().mapToLong(sink -> sink.lastNanos).max().orElseThrow();
    }
}

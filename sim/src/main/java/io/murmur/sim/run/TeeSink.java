package io.murmur.sim.run;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forwards events and datagrams to two sinks. The primary one decides on traces. */
record TeeSink(EventSink primary, EventSink secondary) implements EventSink {
    @Override
    public void observe(int agent, long nowNanos, Event event) {
        primary.observe(agent, nowNanos, event);
        secondary.observe(agent, nowNanos, event);
    }

    @Override
    public Tracer tracer() {
        return primary.tracer();
    }

    @Override
    public boolean observesExchanges() {
        return primary.observesExchanges() || secondary.observesExchanges();
    }

    @Override
    public @Nullable DatagramSink datagrams() {
        DatagramSink first = primary.datagrams();
        DatagramSink second = secondary.datagrams();
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return DatagramSink.all(List.of(first, second));
    }
}

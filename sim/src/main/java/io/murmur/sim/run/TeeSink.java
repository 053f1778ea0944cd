package io.murmur.sim.run;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import org.jspecify.annotations.Nullable;

/**
 * Forwards events to two sinks.
 *
 * @param primary receives events only
 * @param secondary also receives datagrams
 */
record TeeSink(EventSink primary, EventSink secondary) implements EventSink {
    @Override
    public void observe(int agent, long nowNanos, Event event) {
        primary.observe(agent, nowNanos, event);
        secondary.observe(agent, nowNanos, event);
    }

    @Override
    public boolean observesExchanges() {
        return primary.observesExchanges() || secondary.observesExchanges();
    }

    @Override
    public @Nullable DatagramSink datagrams() {
        return secondary.datagrams();
    }
}

package io.murmur.sim.signal;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import io.murmur.telemetry.metric.EventCounts;

/** Forwards a shard's events, and counts its datagrams as a real host does. */
record TrafficSink(EventSink events, EventCounts counts) implements EventSink, DatagramSink {
    @Override
    public void observe(int agent, long nowNanos, Event event) {
        events.observe(agent, nowNanos, event);
    }

    @Override
    public DatagramSink datagrams() {
        return this;
    }

    @Override
    public void sent(int sender, int bytes) {
        counts.sent(bytes);
    }

    @Override
    public void lost(int sender, int receiver, long nowNanos) {
        // A host does not learn of losses in the network.
    }

    @Override
    public void received(int receiver, int bytes) {
        counts.received(bytes);
    }

    @Override
    public Tracer tracer() {
        return events.tracer();
    }
}

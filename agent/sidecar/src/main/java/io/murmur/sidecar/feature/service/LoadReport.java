package io.murmur.sidecar.feature.service;

import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.NetworkWatch.RoundTrip;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.os.health.MachineLoad;

/** Publishes the host's load and the agent's round-trip latency, if {@code agent.load} is set. */
public final class LoadReport {
    private final Node node;
    private final FactPublisher publisher;

    public LoadReport(Node node) {
        this.node = node;
        this.publisher = new FactPublisher(node);
    }

    /** Samples load and latency. The published values change only if one of them has moved by more than a step. */
    public void publish() {
        if (!node.config().agent().load()) {
            var _ = publisher.withdraw(AgentCondition.NAME);
            return;
        }
        Entry entry = publisher.current(AgentCondition.NAME);
        AgentCondition published = entry == null ? null : AgentCondition.read(entry);
        AgentCondition sample = AgentCondition.of(Math.max(0, MachineLoad.now()), latencyNanos());
        AgentCondition next = published == null || sample.differsFrom(published) ? sample : published;
        var _ = publisher.publish(AgentCondition.NAME, Bytes.of(next.encode()));
    }

    /** Returns the median round-trip time of the recent exchanges. */
    private long latencyNanos() {
        long[] nanos = node.network().snapshot().answered().stream()
                .mapToLong(RoundTrip::nanos)
                .sorted()
                .toArray();
        return nanos.length == 0 ? 0 : nanos[nanos.length / 2];
    }
}

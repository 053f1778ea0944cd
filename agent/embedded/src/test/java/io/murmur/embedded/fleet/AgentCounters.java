package io.murmur.embedded.fleet;

import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts an agent's work. Its telemetry would do that too, but would change the cost that a fleet measures. */
final class AgentCounters implements Observer {
    private final Node node;
    private final AtomicInteger splits = new AtomicInteger();
    private final AtomicInteger failedProbes = new AtomicInteger();

    private AgentCounters(Node node) {
        this.node = node;
    }

    static AgentCounters attachTo(Node node) {
        AgentCounters counters = new AgentCounters(node);
        Object host = Fields.get(node, "host");
        Observer both = Observer.of(List.of((Observer) Fields.get(host, "observer"), counters));
        Fields.set(host, "observer", both);
        return counters;
    }

    @Override
    public void event(Event event) {
        if (event instanceof TreeEvent.Split) {
            splits.incrementAndGet();
        } else if (event instanceof Event.ProbeCompleted probe && probe.outcome() == Event.ProbeOutcome.FAILED) {
            failedProbes.incrementAndGet();
        }
    }

    int splits() {
        return splits.get();
    }

    int failedProbes() {
        return failedProbes.get();
    }

    /** Counts the cached secrets, of which there are at most 256. */
    int keyAgreements() {
        return ((Map<?, ?>) Fields.get(node.channel(), "channels", "direct", "greeter", "own", "secrets")).size();
    }
}

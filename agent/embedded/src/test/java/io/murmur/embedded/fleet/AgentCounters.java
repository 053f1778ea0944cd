package io.murmur.embedded.fleet;

import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Counts an agent's work. Its telemetry would do that too, but would change the cost that a fleet measures. */
final class AgentCounters implements Observer {
    private final Node node;
    private final Consumer<String> onDead;
    private final AtomicInteger splits = new AtomicInteger();
    private final AtomicInteger failedProbes = new AtomicInteger();

    private AgentCounters(Node node, Consumer<String> onDead) {
        this.node = node;
        this.onDead = onDead;
    }

    /** Also passes the name of each member that the agent lists as dead to {@code onDead}. */
    static AgentCounters attachTo(Node node, Consumer<String> onDead) {
        AgentCounters counters = new AgentCounters(node, onDead);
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
        } else if (event instanceof Event.MemberChanged changed
                && changed.member().status() == Status.DEAD) {
            onDead.accept(changed.member().name());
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

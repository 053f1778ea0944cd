package io.murmur.sidecar.service;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.health.MachineLoad;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.NetworkWatch.Answered;
import io.murmur.sidecar.node.Node;
import java.util.concurrent.CompletableFuture;

/** Tells the swarm how busy the agent's machine is and how soon others answer it, if the configuration says so. */
public final class LoadReport {
    private final Node node;
    private final byte[] key;
    private final Hasher hasher = new Hasher();
    private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);

    public LoadReport(Node node) {
        this.node = node;
        this.key = AgentCondition.key(node.writer());
    }

    /** Writes the entry if it says something else by more than a step, and deletes it if it is not wanted any more. */
    public void look() {
        boolean wanted = node.config().agent().load();
        Entry held = node.view().find(Scope.SWARM, Scope.SWARM.place(key, hasher));
        if (!writing.isDone() || (!wanted && held == null)) {
            return;
        }
        if (!wanted) {
            writing = node.delete(key, Scope.SWARM, Condition.NONE, Creation.UNTRACED);
            return;
        }
        AgentCondition now = AgentCondition.of(Math.max(0, MachineLoad.now()), latencyNanos());
        Lifetime lifetime = OwnLifetime.ofFact(node.config());
        if (held == null || now.isNews(AgentCondition.read(held)) || OwnLifetime.needsRenewal(node, held, lifetime)) {
            EntryDraft.Value value = new EntryDraft.Value(Bytes.of(now.encode()));
            writing = node.write(
                    new EntryDraft(Bytes.of(key), value, Scope.SWARM, lifetime), Condition.NONE, Creation.UNTRACED);
        }
    }

    /** Returns the median time of the last exchanges. */
    private long latencyNanos() {
        long[] nanos = node.network().seen().answered().stream()
                .mapToLong(Answered::nanos)
                .sorted()
                .toArray();
        return nanos.length == 0 ? 0 : nanos[nanos.length / 2];
    }
}

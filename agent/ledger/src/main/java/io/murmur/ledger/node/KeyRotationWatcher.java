package io.murmur.ledger.node;

import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.raft.RaftConnections;

/**
 * Reopens this agent's connections when certificates change, so that none depends on a removed or revoked key.
 *
 * <p>It closes only outgoing connections. One that a revoked peer has opened stays open, and {@code RemovedKeyGuard}
 * rejects its messages.
 */
final class KeyRotationWatcher {
    private final NodeContext node;
    private final RaftConnections raft;
    private final SwarmTls tls;

    KeyRotationWatcher(NodeContext node, RaftConnections raft, SwarmTls tls) {
        this.node = node;
        this.raft = raft;
        this.tls = tls;
    }

    void poll() {
        tls.refresh().ifPresent(exempt -> {
            tls.forgetSessions();
            node.links().renewExcept(exempt);
            raft.closeExcept(exempt);
        });
    }
}

package io.murmur.ledger.node;

import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.raft.RaftHost;
import java.io.IOException;

/** Reopens this agent's connections when certificates change, so that none depends on a removed or revoked key. */
final class KeyRotationWatcher {
    private final NodeContext node;
    private final RaftHost host;
    private final SwarmTls tls;

    KeyRotationWatcher(NodeContext node, RaftHost host, SwarmTls tls) {
        this.node = node;
        this.host = host;
        this.tls = tls;
    }

    void poll() throws IOException {
        if (tls.refresh()) {
            tls.forgetSessions();
            node.links().renew();

            host.reconnectAll();
        }
    }
}

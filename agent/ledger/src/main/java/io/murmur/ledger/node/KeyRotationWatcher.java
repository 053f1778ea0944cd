package io.murmur.ledger.node;

import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.raft.RaftHost;
import java.io.IOException;
import java.util.List;

/** Reopens this agent's connections when the swarm's keys change, so that none depends on a removed key. */
final class KeyRotationWatcher {
    private final NodeContext node;
    private final RaftHost host;
    private final SwarmTls tls;
    private List<String> keys;

    KeyRotationWatcher(NodeContext node, RaftHost host, SwarmTls tls) {
        this.node = node;
        this.host = host;
        this.tls = tls;
        this.keys = tls.refresh();
    }

    void poll() throws IOException {
        List<String> before = keys;
        keys = tls.refresh();
        if (!before.isEmpty() && !(keys.containsAll(before) && keys.getFirst().equals(before.getFirst()))) {
            tls.forgetSessions();
            node.links().renew();

            host.reconnectAll();
        }
    }
}

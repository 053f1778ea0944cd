package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.security.Keyring;

/** The keyring that a running agent uses. Callers synchronise on this object while they change it. */
public final class ActiveKeys {
    private final Node node;
    private volatile Keyring ring;

    public ActiveKeys(Node node, Keyring ring) {
        this.node = node;
        this.ring = ring;
    }

    Node node() {
        return node;
    }

    Keyring ring() {
        return ring;
    }

    /** Applies a keyring and the reloadable settings. Blocks until they are in effect. */
    void apply(Config config, Keyring next) {
        node.reload(config, next).join();
        ring = next;
    }
}

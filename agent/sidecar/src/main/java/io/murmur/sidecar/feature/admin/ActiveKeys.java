package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.security.Keyring;

/** The keyring that a running agent uses. Callers synchronise on this object while they change it. */
public final class ActiveKeys {
    private final Node node;
    private final DroppedKeys dropped = new DroppedKeys();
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
        apply(config, next, false);
    }

    void apply(Config config, Keyring next, boolean delivered) {
        node.reload(config, next).join();
        dropped.record(ring.encoded(), next.encoded(), delivered, System.nanoTime());
        ring = next;
    }

    /** Returns whether the agent has a key, or must not return to it. */
    boolean knows(String key) {
        return ring.encoded().contains(key) || dropped.refuses(key, System.nanoTime());
    }
}

package io.murmur.sidecar.admin;

import io.murmur.config.Config;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.security.Keyring;

/** The keys that a running agent uses now. A caller that changes them holds the lock of this object meanwhile. */
public final class LiveKeys {
    private final Node node;
    private volatile Keyring ring;

    /** @param ring the keys that the agent has started with */
    public LiveKeys(Node node, Keyring ring) {
        this.node = node;
        this.ring = ring;
    }

    Node node() {
        return node;
    }

    Keyring ring() {
        return ring;
    }

    /** Has the agent use other keys, and the settings that may change while it runs. Waits until they are in force. */
    void take(Config config, Keyring next) {
        node.take(config, next).join();
        ring = next;
    }
}

package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.hierarchical.keys.KeyDeliveries;
import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.security.Keyring;
import org.jspecify.annotations.Nullable;

/** The keyring that a running agent uses. Callers synchronise on this object while they change it. */
public final class ActiveKeys {
    private final Node node;
    private final KeyDeliveries deliveries = new KeyDeliveries();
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
        deliveries.onRingChanged(ring.keyIds(), next.keyIds(), delivered, System.nanoTime());
        ring = next;
    }

    void onPlan(KeyPlan plan) {
        deliveries.onPlan(plan, ring.keyIds());
    }

    void onNoPlan() {
        deliveries.onNoPlan();
    }

    boolean accepts(Keyring delivered, @Nullable KeyPlan newest) {
        return deliveries.accepts(delivered.keyIds(), ring.keyIds(), newest, System.nanoTime());
    }
}

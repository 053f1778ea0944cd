package io.murmur.sidecar.feature.enrol;

import io.murmur.hierarchical.keys.KeyDeliveries;
import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.hierarchical.keys.Rotation;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.PlannedKeys;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The real swarm keys of one agent of an {@link AdmissionWorld}. Plans reach the agents that share a key. */
final class WorldKeys {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int STEPS_MAX = 20;

    private final KeyDeliveries deliveries = new KeyDeliveries();
    private Keyring ring;
    private @Nullable KeyPlan plan;
    private long version;

    WorldKeys(Keyring ring) {
        this.ring = ring;
    }

    Keyring ring() {
        return ring;
    }

    /** Returns those of some agents with which this one can communicate. */
    private List<WorldKeys> peers(List<WorldKeys> side) {
        return side.stream()
                .filter(other -> !Collections.disjoint(other.ring.encoded(), ring.encoded()))
                .toList();
    }

    private KeyTally tally(List<WorldKeys> side) {
        return new KeyTally(peers(side).stream().map(each -> each.ring.keyIds()).toList(), KeyTally.Extent.WHOLE);
    }

    void gossip(List<WorldKeys> side) {
        for (WorldKeys peer : peers(side)) {
            if (version > peer.version) {
                peer.plan = plan;
                peer.version = version;
            }
            peer.change(peer.plan == null ? peer.ring : PlannedKeys.apply(peer.plan, peer.ring), false);
        }
    }

    private void change(Keyring next, boolean byDelivery) {
        deliveries.onRingChanged(ring.keyIds(), next.keyIds(), byDelivery, 0);
        ring = next;
    }

    boolean receive(Keyring delivered) {
        boolean accepts = deliveries.accepts(delivered.keyIds(), ring.keyIds(), plan, 0);
        change(accepts ? delivered : ring, true);
        return accepts;
    }

    /** Returns the step with its key, or null if it was refused. {@code millis} becomes the plan's version. */
    @Nullable
    KeyStep take(KeyStep wanted, List<WorldKeys> side, long millis) {
        boolean adds = wanted.kind() == KeyStep.Kind.ADD;
        Keyring secrets = adds ? PlannedKeys.plusNew(ring, plan, RANDOM) : ring;
        KeyStep step = adds ? new KeyStep(wanted.kind(), secrets.keyIds().getLast()) : wanted;
        KeyPlanner planner = new KeyPlanner(ring.keyIds(), plan, tally(side));
        if (planner.refusal(step) != null) {
            return null;
        }
        plan = planner.plan(step, PlannedKeys.wrapper(secrets, RANDOM));
        version = Math.max(version + 1, millis);
        gossip(side);
        return step;
    }

    /** Returns whether {@code murmur keys rotate} would exit with 0. */
    boolean rotate(List<WorldKeys> side, long millis) {
        Rotation rotation = new Rotation();
        for (int steps = 0; steps < STEPS_MAX && !rotation.isFinished(tally(side)); steps++) {
            KeyStep next = rotation.next(ring.keyIds());
            KeyStep taken = next == null ? null : take(next, side, millis);
            KeyStep repair = Rotation.repair(ring.keyIds(), tally(side));
            if (taken != null) {
                rotation.onAccepted(taken);
            } else if (repair != null) {
                var _ = take(repair, side, millis);
            }
        }
        return rotation.isFinished(tally(side));
    }
}

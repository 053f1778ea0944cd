package io.murmur.hierarchical.keys;

import io.murmur.hierarchical.keys.KeyStep.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order of the steps that replace all keys with a new one. Each method takes the current ring of the agent at which
 * the rotation runs.
 *
 * <p>A rotation never finishes with the key of another one, which an agent that was revoked in between may hold.
 */
public final class Rotation {
    /** The key of a step that adds one, until the host has generated it. */
    public static final int NO_KEY = -1;

    private int key = NO_KEY;
    private boolean switched;

    /** Returns the new key. */
    public int key() {
        return key;
    }

    /** Returns the step to request until it is accepted, or null if the other agents only have to follow. */
    public @Nullable KeyStep next(List<Integer> ring) {
        if (key == NO_KEY) {
            // interrupted rotations may have filled the ring
            return ring.size() < KeyPlan.KEYS_MAX
                    ? new KeyStep(Kind.ADD, NO_KEY)
                    : new KeyStep(Kind.REMOVE, ring.getLast());
        }
        if (!switched) {
            return new KeyStep(Kind.USE, key);
        }
        return ring.size() > 1 ? new KeyStep(Kind.REMOVE, ring.get(1)) : null;
    }

    public void onAccepted(KeyStep step) {
        key = step.kind() == Kind.ADD ? step.key() : key;
        switched |= step.kind() == Kind.USE;
    }

    /** Returns whether a concurrent change has undone a step. To repeat the step would undo that change in turn. */
    public boolean isSuperseded(List<Integer> ring) {
        return key != NO_KEY && (switched ? ring.getFirst() != key : !ring.contains(key));
    }

    /** Returns whether all live agents have only the new key. */
    public boolean isFinished(KeyTally tally) {
        return tally.extent() == KeyTally.Extent.WHOLE && tally.rings().stream().allMatch(List.of(key)::equals);
    }

    /**
     * Returns the step that makes all agents in a tally follow this one, or null if they do. A rotation takes it when it
     * cannot proceed, because agents on the other side of a fork ignore its plans until one knows their keys.
     */
    public static @Nullable KeyStep repair(List<Integer> ring, KeyTally tally) {
        List<List<Integer>> others = tally.otherThan(ring);
        int lacking = ring.stream()
                .filter(own -> others.stream().anyMatch(other -> !other.contains(own)))
                .findFirst()
                .orElse(ring.getFirst());
        return others.isEmpty() ? null : new KeyStep(Kind.SHARE, lacking);
    }
}

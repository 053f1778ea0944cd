package io.murmur.hierarchical.keys;

import java.util.ArrayList;
import java.util.List;

/** One change of the swarm's keys, which an operator requests at one agent. */
public record KeyStep(Kind kind, int key) {
    public enum Kind {
        /** Distributes a key that the agent has just generated. */
        ADD,
        /** Distributes a key that the agent has. */
        SHARE,
        /** Makes a key the primary, with which all agents encrypt. */
        USE,
        REMOVE
    }

    /** Returns whether an agent with this ring has taken the step. */
    public boolean isAppliedTo(List<Integer> ring) {
        return switch (kind) {
            case ADD, SHARE -> ring.contains(key);
            case USE -> ring.indexOf(key) == 0;
            case REMOVE -> !ring.contains(key);
        };
    }

    /** Returns whether the step, taken at an agent with the ring {@code own}, might cut off one with {@code other}. */
    public boolean cutsOff(List<Integer> own, List<Integer> other) {
        List<Integer> next = result(own);
        return switch (kind) {
            case ADD, SHARE -> false;
            case USE -> !other.contains(key);
            case REMOVE ->
                next.isEmpty()
                        || other.isEmpty()
                        || !next.contains(other.getFirst())
                        || !other.contains(next.getFirst());
        };
    }

    /** Returns a ring after the step. */
    List<Integer> result(List<Integer> ring) {
        List<Integer> next = new ArrayList<>(ring);
        next.removeIf(other -> other == key);
        switch (kind) {
            case ADD -> next.addLast(key);
            case SHARE -> next.add(ring.indexOf(key), key);
            case USE -> next.addFirst(key);
            case REMOVE -> {}
        }
        return List.copyOf(next);
    }
}

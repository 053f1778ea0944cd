package io.murmur.sim.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The numbers of each agent's swarm keys, primary first, which decide whether it can decrypt a datagram. Rings change
 * only between intervals. Until they are enabled, all agents share a key.
 */
public final class KeyRings {
    /** Empty for an agent that has not started. */
    private final List<List<Integer>> rings = new ArrayList<>();

    /** Any thread may set an element, and none clears one during an interval. */
    private boolean[] mismatched = {};

    KeyRings() {}

    /** Gives each agent an empty ring, unless they have rings already. */
    void enable(int capacity) {
        if (!areEnabled()) {
            rings.addAll(Collections.nCopies(capacity, List.of()));
            mismatched = new boolean[capacity];
        }
    }

    private boolean areEnabled() {
        return mismatched.length > 0;
    }

    public List<Integer> get(int agent) {
        return rings.get(agent);
    }

    public void set(int agent, List<Integer> ring) {
        rings.set(agent, ring);
    }

    /** Returns whether a datagram to or from an agent has been dropped for its key since the previous call. */
    public boolean takeMismatch(int agent) {
        boolean was = mismatched[agent];
        mismatched[agent] = false;
        return was;
    }

    /** A sender copies a datagram under all its keys unless the receiver uses its primary, so any common key will do. */
    boolean shareKey(int one, int other) {
        return !areEnabled()
                || get(one).isEmpty()
                || get(other).isEmpty()
                || !Collections.disjoint(get(one), get(other));
    }

    boolean decrypts(int sender, int receiver) {
        if (shareKey(sender, receiver)) {
            return true;
        }
        mismatched[sender] = true;
        mismatched[receiver] = true;
        return false;
    }
}

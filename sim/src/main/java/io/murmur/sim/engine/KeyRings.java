package io.murmur.sim.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of each agent's swarm keys, primary first, which decide whether it can decrypt a datagram. Rings change
 * only between intervals.
 */
public final class KeyRings {
    /** Empty for an agent that has not started. */
    private final List<List<Integer>> rings;

    /** The peers without an agent's primary key that it has heard from. It sends them copies under its other keys. */
    private final List<@Nullable Set<Integer>> copied;

    /** Any thread may set an element, and none clears one during an interval. */
    private final boolean[] mismatched;

    KeyRings(int capacity) {
        rings = new ArrayList<>(Collections.nCopies(capacity, List.of()));
        copied = new ArrayList<>(Collections.nCopies(capacity, null));
        mismatched = new boolean[capacity];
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

    /** Returns whether a receiver has a key under which a sender encrypts a datagram. Runs on the sender's thread. */
    boolean decrypts(int sender, int receiver) {
        Set<Integer> peers = copied.get(sender);
        if (hasPrimary(receiver, sender)
                || (peers != null && peers.contains(receiver) && !Collections.disjoint(get(sender), get(receiver)))) {
            return true;
        }
        mismatched[sender] = true;
        mismatched[receiver] = true;
        return false;
    }

    void onReceived(int agent, int sender) {
        if (!hasPrimary(sender, agent)) {
            Set<Integer> peers = copied.get(agent);
            peers = peers == null ? new HashSet<>() : peers;
            peers.add(sender);
            copied.set(agent, peers);
        }
    }

    private boolean hasPrimary(int agent, int of) {
        return get(of).isEmpty() || get(agent).isEmpty() || get(agent).contains(get(of).getFirst());
    }
}

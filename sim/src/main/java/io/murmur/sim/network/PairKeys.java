package io.murmur.sim.network;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks with which peers some consecutive agents have a pair key, so that greetings can be counted without computing
 * them. Initial agents start as in a swarm that has long been running: they have met their group, and as many others as
 * their cache holds. Those pairs take no memory.
 */
public final class PairKeys {
    // Like all sizes here, these exclude the envelope; there is no passport.
    public static final int HELLO_BYTES = 41;
    public static final int RESPONSE_BYTES = 113;
    public static final int CONFIRM_BYTES = 129;

    private static final List<Integer> GREETING_BYTES = List.of(HELLO_BYTES, RESPONSE_BYTES, CONFIRM_BYTES);
    /** The agents of a level-1 unit, any of which may contact a group's nodes. */
    private static final int UNIT_AGENTS = 10_000;

    private static final int SLOTS_MIN = 8;
    private static final long PURPOSE = 0x9A12;

    private final long seed;
    private final int first;
    private final int initial;
    private final int groups;
    private final int pairsMax;
    /** For each agent, the number of peers that it has greeted or been greeted by, then their indices in order. */
    private final int[] @Nullable [] peers;

    private final BitSet restarted = new BitSet();

    /**
     * The course of one handshake.
     *
     * @param roundTripNanos how long it delays the datagram that caused it
     * @param completed false if a greeting was lost, and the datagram with it
     */
    public record Handshake(int datagrams, int bytes, long roundTripNanos, boolean completed) {}

    /**
     * Creates the caches of {@code count} agents, from index {@code first}.
     *
     * @param initial the number of agents with which the swarm starts
     * @param groups the number of groups into which they are divided; 0 in a flat swarm
     * @param pairsMax the keys that an agent retains; 0 if agents use no pair keys, and so never lack one
     */
    public PairKeys(long seed, int first, int count, int initial, int groups, int pairsMax) {
        this.seed = mix(seed, PURPOSE);
        this.first = first;
        this.initial = initial;
        this.groups = groups;
        this.pairsMax = pairsMax;
        this.peers = new int[pairsMax == 0 ? 0 : count][];
    }

    public boolean areUsed() {
        return pairsMax > 0;
    }

    /** Returns the handshake that must precede an agent's datagram, or null if it has a key for the peer. */
    public @Nullable Handshake greet(int agent, int peer, int sequence, NetworkConditions network) {
        if (has(agent, peer)) {
            return null;
        }
        int bytes = 0;
        long roundTripNanos = 0;
        for (int step = 0; step < GREETING_BYTES.size(); step++) {
            long randomBits = mix(network.randomBits(agent, sequence), PURPOSE, step);
            int from = step == 1 ? peer : agent;
            int to = step == 1 ? agent : peer;
            bytes += GREETING_BYTES.get(step);
            if (network.loses(randomBits, from, to)) {
                return new Handshake(step + 1, bytes, 0, false);
            }
            roundTripNanos += step < 2
                    ? network.latencyNanos(randomBits, from, to, false)
                    : 0; // data follows the confirm at once
        }
        add(agent, peer);
        return new Handshake(GREETING_BYTES.size(), bytes, roundTripNanos, true);
    }

    /** Records that a peer's datagram arrived, and therefore its greetings. Returns whether the key is new. */
    public boolean onReceived(int agent, int peer) {
        boolean isNew = !has(agent, peer);
        if (isNew) {
            add(agent, peer);
        }
        return isNew;
    }

    /** Drops all keys of an agent that restarts. */
    public void forget(int agent) {
        if (areUsed()) {
            peers[agent - first] = null;
            restarted.set(agent - first);
        }
    }

    /** Returns whether an agent has a key for a peer, or needs none. */
    public boolean has(int agent, int peer) {
        return !areUsed() || holds(agent, peer);
    }

    private boolean holds(int agent, int peer) {
        if (haveMet(agent, peer) && !restarted.get(agent - first)) {
            return true;
        }
        int[] known = peers[agent - first];
        return known != null && Arrays.binarySearch(known, 1, 1 + known[0], peer) >= 0;
    }

    private boolean haveMet(int agent, int peer) {
        if (agent >= initial || peer >= initial) {
            return false;
        }
        int others = (groups == 0 ? initial : Math.min(initial, UNIT_AGENTS)) - 1;
        return others <= pairsMax
                || (groups > 0 && groupOf(agent) == groupOf(peer))
                || SplitMix64.unit(mix(seed, Math.min(agent, peer), Math.max(agent, peer))) * others < pairsMax;
    }

    private long groupOf(int agent) {
        return ((agent + 1L) * groups - 1) / initial;
    }

    private void add(int agent, int peer) {
        int[] known = peers[agent - first];
        if (known == null) {
            known = new int[SLOTS_MIN];
        } else if (known[0] == pairsMax) {
            int evicted = 1 + (int) (SplitMix64.unit(mix(seed, agent, peer)) * pairsMax);
            System.arraycopy(known, evicted + 1, known, evicted, known[0]-- - evicted);
        } else if (known[0] + 1 == known.length) {
            known = Arrays.copyOf(known, known.length + known.length / 2);
        }
        int at = -1 - Arrays.binarySearch(known, 1, 1 + known[0], peer);
        System.arraycopy(known, at, known, at + 1, 1 + known[0]++ - at);
        known[at] = peer;
        peers[agent - first] = known;
    }
}

package io.murmur.protocol.gossip;

import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * A direct-mapped cache of each peer's round-trip time and response rate. Both are exponential moving averages with a
 * weight of 1/8, like TCP's smoothed round-trip time (RFC 6298 §2).
 */
final class PeerTable {
    private static final float WEIGHT = 0.125f;
    /** The neutral round-trip time assumed for an unknown peer. */
    private static final float UNKNOWN_MICROS = 1_000;

    /** The weight of a sample below the overall estimate. */
    private static final float DECAY = 0.25f;

    private final long[] ids;
    private final float[] micros;
    private final float[] responseRate;
    private float roundTripMicros;

    /** @param slots the number of slots; a power of two */
    PeerTable(int slots) {
        ids = new long[slots];
        micros = new float[slots];
        responseRate = new float[slots];
        Arrays.fill(micros, UNKNOWN_MICROS);
        Arrays.fill(responseRate, 1);
    }

    void onResponse(long peer, long roundTripNanos) {
        sample(roundTripNanos);
        int slot = claimSlot(peer);
        micros[slot] += WEIGHT * (roundTripNanos / 1_000f - micros[slot]);
        responseRate[slot] += WEIGHT * (1 - responseRate[slot]);
    }

    void onTimeout(long peer) {
        int slot = claimSlot(peer);
        responseRate[slot] -= WEIGHT * responseRate[slot];
    }

    /** Adds a round-trip sample, or a lower bound for one. The estimate rises immediately and decays gradually. */
    void sample(long roundTripNanos) {
        float sample = roundTripNanos / 1_000f;
        roundTripMicros += (sample > roundTripMicros ? 1 : DECAY) * (sample - roundTripMicros);
    }

    /** Returns the current round-trip estimate across all peers. */
    long roundTripNanos() {
        return (long) (roundTripMicros * 1_000);
    }

    /** Returns the expected cost of an exchange in microseconds: the round trip over the squared response rate. */
    float cost(long peer) {
        int slot = slotOf(peer);
        if (ids[slot] != peer) {
            return UNKNOWN_MICROS;
        }
        float rate = Math.max(0.05f, responseRate[slot]);
        return micros[slot] / (rate * rate);
    }

    private int claimSlot(long peer) {
        int slot = slotOf(peer);
        if (ids[slot] != peer) {
            ids[slot] = peer;
            micros[slot] = UNKNOWN_MICROS;
            responseRate[slot] = 1;
        }
        return slot;
    }

    private int slotOf(long peer) {
        return (int) ((peer * SplitMix64.GAMMA) >>> 56) & (ids.length - 1);
    }
}

package io.murmur.sim.signal;

import io.murmur.sim.engine.Swarm;
import java.util.BitSet;

/**
 * The agents and rounds to trace. Round 0 is everything before the first round. A command issued between two rounds
 * belongs to the earlier one.
 *
 * @param agents the agents' indices
 * @param first the first round, inclusive
 * @param last the last round, inclusive
 * @param roundNanos the duration of a round
 */
public record Window(BitSet agents, long first, long last, long roundNanos) {
    boolean covers(int agent, long nowNanos) {
        long round = round(nowNanos, roundNanos);
        return first <= round && round <= last && agents.get(agent);
    }

    /** Returns the round that contains an instant. */
    public static long round(long nowNanos, long roundNanos) {
        return Math.floorDiv(nowNanos - Swarm.EPOCH_NANOS, roundNanos) + 1;
    }
}

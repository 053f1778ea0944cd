package io.murmur.sim.network;

/**
 * A range of consecutive agents.
 *
 * @param first the first index, inclusive
 * @param end the last index, exclusive
 */
public record ZoneRange(int first, int end) {
    public boolean contains(int agent) {
        return agent >= first && agent < end;
    }
}

package io.murmur.protocol.event;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;

/**
 * The fields that turn an event into a query.
 *
 * @param asker the address for responses; responders in other groups do not have the requester in their rosters
 * @param number a random query id
 * @param withinMillis how long the requester waits for responses
 * @param oneIn one in this many agents responds, so that a large swarm does not flood the requester; 1 for all
 */
public record Inquiry(Address asker, long number, int withinMillis, int oneIn) {
    /** The first 64 bits of every response id. A content hash has this prefix with probability 2^-64. */
    private static final long MARK = 0x416E737765722121L;

    public Inquiry {
        if (withinMillis < 1 || oneIn < 1) {
            throw new IllegalArgumentException("invalid query: timeout " + withinMillis + " ms, sample 1 in " + oneIn);
        }
    }

    /** Returns whether an agent is in the sample that responds. */
    public boolean asks(long agent) {
        return Long.remainderUnsigned(Long.rotateLeft(agent * SplitMix64.GAMMA, 32) ^ number, oneIn) == 0;
    }

    /** Returns the id of an agent's response, which is used in place of a content hash. */
    public Hash answerOf(long agent) {
        return Hash.of(MARK, number, agent, 0);
    }

    /** Returns whether a content hash is a response id. */
    public static boolean isResponse(Hash content) {
        return content.prefix() == MARK;
    }
}

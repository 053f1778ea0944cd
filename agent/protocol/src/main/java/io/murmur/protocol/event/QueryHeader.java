package io.murmur.protocol.event;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;

/**
 * The fields that turn an event into a query.
 *
 * @param requester the address for responses; responders in other groups do not have the requester in their rosters
 * @param id a random query id
 * @param timeoutMillis how long the requester waits for responses
 * @param oneIn one in this many agents responds, so that a large swarm does not flood the requester; 1 for all
 */
public record QueryHeader(Address requester, long id, int timeoutMillis, int oneIn) {
    /** The first 64 bits of every response id. A content hash has this prefix with probability 2^-64. */
    private static final long MARK = 0x416E737765722121L;

    public QueryHeader {
        if (timeoutMillis < 1 || oneIn < 1) {
            throw new IllegalArgumentException("invalid query: timeout " + timeoutMillis + " ms, sample 1 in " + oneIn);
        }
    }

    /** Returns whether an agent is in the sample that responds. */
    public boolean selects(long agent) {
        return Long.remainderUnsigned(Long.rotateLeft(agent * SplitMix64.GAMMA, 32) ^ id, oneIn) == 0;
    }

    /** Returns the id of an agent's response, which is used in place of a content hash. */
    public Hash responseId(long agent) {
        return Hash.of(MARK, id, agent, 0);
    }

    /** Returns whether a content hash is a response id. */
    public static boolean isResponse(Hash content) {
        return content.prefix() == MARK;
    }
}

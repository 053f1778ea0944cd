package io.murmur.voting.census.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** A whole roll, which only the asker of a census and the verifiers of its certificate need. The host provides it. */
public interface Roll {
    /** Returns the header. The host has checked that the rows match it. */
    RollHeader header();

    /** Returns the weight of a place, at least 1. */
    int weight(int place);

    /** Returns an agent's place, or null if it has none. */
    @Nullable
    Place placeOf(long agent);

    /**
     * Returns whether a sum consists of exactly one signature of the subject for each place.
     *
     * @param places one or more distinct places of this roll, in any order
     */
    boolean verify(int[] places, Hash subject, Bytes sum);
}

package io.murmur.protocol.membership;

import io.murmur.protocol.roster.Member;
import java.util.List;

/**
 * A dead member that blocks tombstone collection.
 *
 * @param sinceMillis the time of death, in Unix milliseconds
 */
public record Departure(Member member, long sinceMillis) {
    /** Returns the earliest time of death, or {@link Long#MAX_VALUE} if there is none. */
    public static long earliestMillis(List<Departure> dead) {
        return dead.stream().mapToLong(Departure::sinceMillis).min().orElse(Long.MAX_VALUE);
    }
}

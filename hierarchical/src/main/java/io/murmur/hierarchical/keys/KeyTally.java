package io.murmur.hierarchical.keys;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.roster.Zone;
import java.util.Arrays;
import java.util.List;

/**
 * The rings that live agents have published.
 *
 * @param rings in any order, and with repetitions; an empty one stands for agents that have not published theirs
 */
public record KeyTally(List<List<Integer>> rings, Extent extent) {
    /** Whom a tally covers. */
    public enum Extent {
        WHOLE,
        ALL_BUT_LOST_GROUPS,
        PARTIAL;

        /**
         * Classifies the coverage of a gather.
         *
         * @param missingGroups the groups that did not respond; 0 if the gather is partial for another reason
         */
        public static Extent of(boolean partial, int missingGroups, int lostGroups) {
            return !partial ? WHOLE : missingGroups > 0 && missingGroups == lostGroups ? ALL_BUT_LOST_GROUPS : PARTIAL;
        }
    }

    public static TallyQuery query() {
        return new TallyQuery(MemberFilter.live(Zone.NONE, List.of()), TallyQuery.By.KEYS);
    }

    /** Returns the ring in a row of the answer. A malformed one counts as not published. */
    public static List<Integer> ring(TallyQuery.Row row) {
        try {
            List<Integer> ring = Arrays.stream(row.value().split(",", -1))
                    .map(Integer::valueOf)
                    .toList();
            return ring.stream().allMatch(key -> key >= 0 && key <= Character.MAX_VALUE) ? ring : List.of();
        } catch (NumberFormatException e) {
            return List.of();
        }
    }

    /** Returns whether all agents that can be reached have taken a step. */
    public boolean confirms(KeyStep step) {
        return extent != Extent.PARTIAL && rings.stream().allMatch(step::isAppliedTo);
    }

    /** Returns the published rings that differ from one. */
    List<List<Integer>> otherThan(List<Integer> ring) {
        return rings.stream()
                .filter(other -> !other.isEmpty() && !other.equals(ring))
                .toList();
    }
}

package io.murmur.protocol.choice;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Selects the best agents for a task. With zone spreading, each pick shares as few zone labels as possible with the
 * earlier picks, and the score only breaks ties. Equal scores are ordered by rendezvous hashing, so few tasks move when
 * an agent joins or leaves.
 */
public final class AgentSelector {
    private AgentSelector() {}

    /**
     * Returns the selected agents, best first. Returns fewer than requested if there are too few members.
     *
     * @param members the candidates, in any order
     * @param conditions looks up a member's published condition by its id
     */
    public static List<RankedAgent> of(
            Collection<Member> members, LongFunction<@Nullable AgentCondition> conditions, SelectionRequest request) {
        return of(members, conditions, _ -> Collections.emptyMap(), request);
    }

    /**
     * Selects by reported numbers too.
     *
     * @param numbers looks up those of a member's numbers that the request's preferences name
     */
    public static List<RankedAgent> of(
            Collection<Member> members,
            LongFunction<@Nullable AgentCondition> conditions,
            LongFunction<Map<String, Long>> numbers,
            SelectionRequest request) {
        long seed = seed(request.context());
        Map<Criterion, Integer> weights = new EnumMap<>(Criterion.class);
        weights.putAll(request.weights());
        Map<Zone, Bucket> buckets = new LinkedHashMap<>();
        for (Member member : members) {
            RankedAgent agent = RankedAgent.of(
                    member,
                    conditions.apply(member.id()),
                    numbers.apply(member.id()),
                    weights,
                    request.preferences(),
                    seed);
            buckets.computeIfAbsent(request.apart() ? member.zone() : Zone.NONE, zone -> new Bucket())
                    .remaining
                    .add(agent);
        }
        return best(buckets, request.count());
    }

    /** Hashes characters rather than bytes, so the result is the same on every platform. */
    private static long seed(String context) {
        long seed = 0;
        for (int i = 0; i < context.length(); i++) {
            seed = SplitMix64.next(seed ^ context.charAt(i));
        }
        return seed;
    }

    /** The candidates of one zone, or all candidates without zone spreading. */
    private static final class Bucket {
        /** The candidates not yet selected, best first. */
        final Queue<RankedAgent> remaining = new PriorityQueue<>(RankedAgent.BEST_FIRST);
        /** The total number of labels that this zone shares with the zones of the agents selected so far. */
        int overlap;

        boolean isBefore(Bucket other) {
            return overlap != other.overlap
                    ? overlap < other.overlap
                    : RankedAgent.BEST_FIRST.compare(remaining.element(), other.remaining.element()) < 0;
        }
    }

    private static List<RankedAgent> best(Map<Zone, Bucket> buckets, int count) {
        List<RankedAgent> chosen = new ArrayList<>();
        while (chosen.size() < count && !buckets.isEmpty()) {
            Map.Entry<Zone, Bucket> next = next(buckets);
            Zone zone = next.getKey();
            Bucket from = next.getValue();
            chosen.add(from.remaining.remove());
            if (from.remaining.isEmpty()) {
                buckets.remove(zone);
            }
            // agents without a zone could be anywhere, so they count as close to each other
            buckets.forEach(
                    (other, bucket) -> bucket.overlap += other.equals(zone) ? zone.depth() + 1 : other.shared(zone));
        }
        return List.copyOf(chosen);
    }

    private static Map.Entry<Zone, Bucket> next(Map<Zone, Bucket> buckets) {
        Map.Entry<Zone, Bucket> best = buckets.entrySet().iterator().next();
        for (Map.Entry<Zone, Bucket> bucket : buckets.entrySet()) {
            best = bucket.getValue().isBefore(best.getValue()) ? bucket : best;
        }
        return best;
    }
}

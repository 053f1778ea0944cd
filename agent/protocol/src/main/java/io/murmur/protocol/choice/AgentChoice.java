package io.murmur.protocol.choice;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the best agents. If they are to be apart, each next one shares as few labels of its zone as possible with those
 * before it, and only then the better one wins. When an agent comes or goes, the others keep their order, so few tasks move.
 */
public final class AgentChoice {
    private AgentChoice() {}

    /**
     * Returns the agents for a wish, the best first. There are fewer than wanted if there are no more members.
     *
     * @param members that may be chosen, in any order
     * @param conditions what the state says of them, by their ids
     */
    public static List<RankedAgent> of(
            Collection<Member> members, LongFunction<@Nullable AgentCondition> conditions, ChoiceWish wish) {
        long seed = seed(wish.context());
        Map<Criterion, Integer> weights = new EnumMap<>(Criterion.class);
        weights.putAll(wish.weights());
        Map<Zone, Place> places = new LinkedHashMap<>();
        for (Member member : members) {
            RankedAgent agent = RankedAgent.of(member, conditions.apply(member.id()), weights, seed);
            places.computeIfAbsent(wish.apart() ? member.zone() : Zone.NONE, zone -> new Place())
                    .left
                    .add(agent);
        }
        return best(places, wish.count());
    }

    /** Reads characters, which are the same everywhere. */
    private static long seed(String context) {
        long seed = 0;
        for (int i = 0; i < context.length(); i++) {
            seed = SplitMix64.next(seed ^ context.charAt(i));
        }
        return seed;
    }

    /** The agents of one zone, or all where zones do not matter. */
    private static final class Place {
        /** Those that are not chosen yet, the best first. */
        final Queue<RankedAgent> left = new PriorityQueue<>(RankedAgent.BEST_FIRST);
        /** How many labels the zone shares with those of the agents that are chosen already, in all. */
        int near;

        boolean isBefore(Place other) {
            return near != other.near
                    ? near < other.near
                    : RankedAgent.BEST_FIRST.compare(left.element(), other.left.element()) < 0;
        }
    }

    private static List<RankedAgent> best(Map<Zone, Place> places, int count) {
        List<RankedAgent> chosen = new ArrayList<>();
        while (chosen.size() < count && !places.isEmpty()) {
            Map.Entry<Zone, Place> next = next(places);
            Zone zone = next.getKey();
            Place from = next.getValue();
            chosen.add(from.left.remove());
            if (from.left.isEmpty()) {
                places.remove(zone);
            }
            // an agent without a zone may be anywhere, and counts as near to all others without one
            places.forEach((other, place) -> place.near += other.equals(zone) ? zone.depth() + 1 : other.shared(zone));
        }
        return List.copyOf(chosen);
    }

    private static Map.Entry<Zone, Place> next(Map<Zone, Place> places) {
        Map.Entry<Zone, Place> best = places.entrySet().iterator().next();
        for (Map.Entry<Zone, Place> place : places.entrySet()) {
            best = place.getValue().isBefore(best.getValue()) ? place : best;
        }
        return best;
    }
}

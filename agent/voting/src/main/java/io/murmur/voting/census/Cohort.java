package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The agents that collect each other's ballots: a group or, in a large flat swarm, the members whose ids share a prefix.
 */
final class Cohort {
    /** A roster with more live members is divided. No group of a tree has as many. */
    private static final int UNDIVIDED_MAX = 160;

    private Cohort() {}

    /** Returns an agent's rank as a collector, from 0 to 1. Voters and the asker all prefer the lowest. */
    static double rank(Hash census, long agent) {
        return SplitMix64.unit(SplitMix64.mix(census.prefix(), agent));
    }

    /** Returns the live members of an agent's cohort, including itself, by rank. */
    static List<Member> collectors(Hash census, Roster roster, long self) {
        record Ranked(double rank, Member member) {}
        List<Ranked> cohort = new ArrayList<>();
        int bits = prefixBits(roster);
        int own = roster.slotOf(self);
        for (int step = -1; step <= 1; step += 2) { // a roster is sorted by id
            for (int slot = step < 0 ? own : own + 1; slot >= 0 && slot < roster.slots(); slot += step) {
                Member member = roster.at(slot);
                if (member != null && !sharePrefix(member.id(), self, bits)) {
                    break;
                }
                if (member != null && (member.status().live() || slot == own)) {
                    cohort.add(new Ranked(rank(census, member.id()), member));
                }
            }
        }
        cohort.sort(Comparator.comparingDouble(Ranked::rank));
        return cohort.stream().map(Ranked::member).toList();
    }

    /** Returns whether a voter may count an agent among its collectors. Their rosters may differ in size. */
    static boolean admits(Roster roster, long self, long voter) {
        return roster.find(voter) != null && sharePrefix(voter, self, prefixBits(roster) - 1);
    }

    private static int prefixBits(Roster roster) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(0, roster.live() - 1) / UNDIVIDED_MAX);
    }

    private static boolean sharePrefix(long one, long other, int bits) {
        return Long.numberOfLeadingZeros(one ^ other) >= bits;
    }
}

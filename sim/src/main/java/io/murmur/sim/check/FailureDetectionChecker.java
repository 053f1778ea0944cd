package io.murmur.sim.check;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Invariant 5: every live agent detects a crash in time, and no live agent stays marked dead for longer than a
 * refutation takes. Rosters with the same live members and as many dead ones are examined once.
 */
public final class FailureDetectionChecker extends Checker {
    /** The members to examine in a round, for each checked agent. Only the rosters of a flat swarm reach it. */
    private static final long MEMBERS_PER_AGENT = 128;

    private final int deathRounds;
    private final int refutationRounds;
    private final int probeRounds;
    /** Live agents that are marked dead, with the round in which that was first seen. */
    private Map<Integer, Long> markedDead = new HashMap<>();

    /** Takes the {@link Bounds} of the same names. */
    public FailureDetectionChecker(int deathRounds, int refutationRounds, int probeRounds) {
        super("the dead, and only the dead, are seen dead");
        this.probeRounds = probeRounds;
        this.deathRounds = deathRounds;
        this.refutationRounds = refutationRounds;
    }

    @Override
    public void check(ObservedSwarm view) {
        Map<Integer, Long> before = markedDead;
        markedDead = new HashMap<>();
        Set<Long> seen = new HashSet<>();
        long budget = MEMBERS_PER_AGENT * view.slots();
        for (int slot = 0; slot < view.slots() && budget > 0; slot++) {
            int observer = view.agentAt(slot);
            Roster roster = view.running(observer) ? view.roster(observer) : null;
            if (roster != null && needsCheck(view, roster) && seen.add(roster.digest() + roster.dead())) {
                budget -= roster.size();
                long bound = deathBound(view, roster);
                boolean isDue = view.calmRounds() > bound;
                roster.forEach(member -> {
                    if (isDue || member.status() == Status.DEAD) {
                        checkMember(view, observer, member, bound, before);
                    }
                });
            }
        }
    }

    /** Each member that a liar has invented takes a turn in the cycle of probes. */
    private long deathBound(ObservedSwarm view, Roster roster) {
        long[] bound = {deathRounds};
        if (view.calmRounds() > deathRounds) {
            roster.forEach(member -> bound[0] += view.indexOf(member) < 0 ? probeRounds : 0);
        }
        return bound[0];
    }

    private boolean needsCheck(ObservedSwarm view, Roster roster) {
        return roster.dead() > 0 || view.calmRounds() > deathRounds;
    }

    private void checkMember(ObservedSwarm view, int observer, Member member, long bound, Map<Integer, Long> before) {
        int index = view.indexOf(member);
        boolean runs = view.running(index);
        if (!runs && member.status().live() && view.calmRounds() > bound) {
            report(
                    view,
                    "agent " + observer + " believes crashed agent " + index + " " + member.status() + ", "
                            + view.calmRounds() + " calm rounds on; the bound is " + bound);
        }
        if (runs && member.status() == Status.DEAD && !isUnreachable(view, observer, index, member)) {
            long since = before.getOrDefault(index, view.round());
            markedDead.put(index, since);
            checkRefutation(view, observer, index, since);
        }
    }

    /**
     * An agent that returns without its disk, at another address and in another group, is new to all who knew it. Two
     * agents that have both moved need a running seed to meet. One that is leaving refutes nothing.
     */
    private static boolean isUnreachable(ObservedSwarm view, int observer, int index, Member member) {
        Roster own = view.roster(index);
        Member self = own == null ? null : own.find(member.id());
        if (self != null && self.status() == Status.LEFT) {
            return true;
        }
        if (own == null || self == null || self.address().equals(member.address())) {
            return false;
        }
        return view.group(observer) != view.group(index)
                || (!own.any(peer -> peer.status().live() && view.indexOf(peer) == observer) && !view.seedsRun());
    }

    /**
     * Checks a live agent that is marked dead. Packet loss can cause that at any time, but the agent must refute it.
     */
    private void checkRefutation(ObservedSwarm view, int observer, int index, long since) {
        long rounds = Math.min(view.round() - since, view.calmRounds());
        if (rounds > refutationRounds) {
            report(
                    view,
                    "agent " + observer + " buries live agent " + index + ", for " + rounds
                            + " calm rounds; the bound is " + refutationRounds);
        }
    }
}

package io.murmur.sim.check;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Invariant 5: every live agent detects a crash in time, and no live agent stays marked dead for longer than a
 * refutation takes. The checker examines a fixed sample of agents.
 */
public final class FailureDetectionChecker implements Checker {
    private static final int OBSERVERS_MAX = 64;

    private final ViolationLog findings = new ViolationLog("the dead, and only the dead, are seen dead");
    private final int deathRounds;
    private final int refutationRounds;
    private final int probeRounds;
    /** Live agents that are marked dead, with the round in which that was first seen. */
    private Map<Integer, Long> markedDead = new HashMap<>();

    /** Takes the {@link Bounds} of the same names. */
    public FailureDetectionChecker(int deathRounds, int refutationRounds, int probeRounds) {
        this.probeRounds = probeRounds;
        this.deathRounds = deathRounds;
        this.refutationRounds = refutationRounds;
    }

    @Override
    public String invariant() {
        return findings.invariant();
    }

    @Override
    public void check(ObservedSwarm view) {
        Map<Integer, Long> before = markedDead;
        markedDead = new HashMap<>();
        Roster last = null;
        for (int observer : observers(view.capacity())) {
            Roster roster = view.running(observer) ? view.roster(observer) : null;
            if (roster != null && roster != last && needsCheck(view, roster)) {
                long bound = deathBound(view, roster);
                roster.forEach(member -> checkMember(view, observer, member, bound, before));
            }
            last = roster;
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
            findings.add(
                    view.round(),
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
     * agents that have both moved need a running seed to meet.
     */
    private static boolean isUnreachable(ObservedSwarm view, int observer, int index, Member member) {
        Roster own = view.roster(index);
        Member self = own == null ? null : own.find(member.id());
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
            findings.add(
                    view.round(),
                    "agent " + observer + " buries live agent " + index + ", for " + rounds
                            + " calm rounds; the bound is " + refutationRounds);
        }
    }

    private static List<Integer> observers(int places) {
        List<Integer> observers = new ArrayList<>();
        for (int i = 0; i < Math.min(OBSERVERS_MAX, places); i++) {
            observers.add((int) ((long) i * places / Math.min(OBSERVERS_MAX, places)));
        }
        return observers;
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}

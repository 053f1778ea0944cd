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
    /** Live agents that are marked dead, with the round in which that was first seen. */
    private Map<Integer, Long> markedDead = new HashMap<>();

    public FailureDetectionChecker(int deathRounds, int refutationRounds) {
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
                roster.forEach(member -> checkMember(view, observer, member, before));
            }
            last = roster;
        }
    }

    private boolean needsCheck(ObservedSwarm view, Roster roster) {
        return roster.dead() > 0 || view.calmRounds() > deathRounds;
    }

    private void checkMember(ObservedSwarm view, int observer, Member member, Map<Integer, Long> before) {
        int index = view.indexOf(member);
        boolean runs = view.running(index);
        if (!runs && member.status().live() && view.calmRounds() > deathRounds) {
            findings.add(
                    view.round(),
                    "agent " + observer + " believes crashed agent " + index + " " + member.status() + ", "
                            + view.calmRounds() + " calm rounds on; the bound is " + deathRounds);
        }
        if (runs && member.status() == Status.DEAD) {
            long since = before.getOrDefault(index, view.round());
            markedDead.put(index, since);
            checkRefutation(view, observer, index, since);
        }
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

package io.murmur.sim.run;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Checks the rosters of live agents. A roster covers all agents in a flat swarm, and the agent's own group in a tree.
 */
final class MembershipChecks {
    private final Swarm swarm;
    private final ObservedSwarm view;
    private final boolean tree;

    MembershipChecks(Swarm swarm, ObservedSwarm view) {
        this.swarm = swarm;
        this.view = view;
        this.tree = swarm.plan().hierarchy() != null;
    }

    /** Returns whether no live agent considers any of the dead live. Restarted agents are ignored. */
    boolean deadKnown(List<Integer> dead) {
        List<Integer> stillDead =
                dead.stream().filter(index -> !swarm.running(index)).toList();
        return allRosters(
                tree
                        ? roster -> noMember(roster, Status::live, index -> !swarm.running(index))
                        : roster -> stillDead.stream().noneMatch(index -> believesLive(roster, index)));
    }

    /** Returns whether every live agent lists all of its live peers as alive, at their current addresses. */
    boolean allKnown() {
        if ((swarm.population().anyMoved()
                        || swarm.plan().conditions().obstacles().isSet())
                && !allRosters(roster -> !roster.any(this::isAtFormerAddress))) {
            return false;
        }
        if (tree) { // an agent that moved to another group is LEFT in its former one
            return allRosters(roster -> noMember(
                    roster,
                    status -> status != Status.ALIVE && status != Status.LEFT,
                    index -> UpdateTracker.judged(swarm, index)));
        }
        List<Integer> live = new ArrayList<>();
        for (int index = 0; index < swarm.capacity(); index++) {
            if (UpdateTracker.judged(swarm, index)) {
                live.add(index);
            }
        }
        return allRosters(roster -> live.stream().allMatch(index -> believesAlive(roster, index)));
    }

    private boolean isAtFormerAddress(Member member) {
        int index = member.status().live() ? view.indexOf(member) : -1;
        Member self = index >= 0 && UpdateTracker.judged(swarm, index)
                ? Objects.requireNonNull(swarm.agent(index)).roster().find(member.id())
                : null;
        return self != null && !member.address().equals(self.address());
    }

    /** Tests the status first, because looking at a member's agent is a cache miss. */
    private boolean noMember(Roster roster, Predicate<Status> status, IntPredicate agent) {
        return !roster.any(member -> {
            int index = status.test(member.status()) ? view.indexOf(member) : -1;
            return index >= 0 && agent.test(index);
        });
    }

    @SuppressWarnings("ReferenceEquality") // many agents share one roster, which needs only one check
    private boolean allRosters(Predicate<Roster> predicate) {
        Roster last = null;
        for (int index = 0; index < swarm.capacity(); index++) {
            if (UpdateTracker.judged(swarm, index)) {
                Roster roster = Objects.requireNonNull(swarm.agent(index)).roster();
                if (roster != last && !predicate.test(roster)) {
                    return false;
                }
                last = roster;
            }
        }
        return true;
    }

    private boolean believesLive(Roster roster, int index) {
        return roster.isLive(swarm.population().id(index));
    }

    private boolean believesAlive(Roster roster, int index) {
        Member member = roster.find(swarm.population().id(index));
        return member != null && member.status() == Status.ALIVE;
    }
}

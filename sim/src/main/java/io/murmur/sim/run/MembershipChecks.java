package io.murmur.sim.run;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.ObservedSwarm;
import io.murmur.sim.engine.Swarm;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the rosters of live agents. A roster covers all agents in a flat swarm, and the agent's own group in a tree.
 */
final class MembershipChecks {
    /** Bounds the search among the wrong rosters of a flat swarm, which is quadratic. */
    private static final int MEMBERS_MAX = 20_000_000;

    private final Swarm swarm;
    private final ObservedSwarm view;
    private final boolean tree;

    MembershipChecks(Swarm swarm, ObservedSwarm view) {
        this.swarm = swarm;
        this.view = view;
        this.tree = swarm.plan().hierarchy() != null;
    }

    /** Returns the symptoms of any wrong roster. */
    List<Symptom> accurate(FaultInjector injector) {
        return Stream.concat(deadKnown(List.copyOf(injector.crashed())).stream(), allKnown().stream())
                .toList();
    }

    /** No live agent may consider any of the dead live. Restarted agents are ignored. */
    List<Symptom> deadKnown(List<Integer> dead) {
        List<Integer> stillDead =
                dead.stream().filter(index -> !swarm.running(index)).toList();
        Predicate<Roster> wrong = tree
                ? roster -> roster.any(this::isStopped)
                : roster -> stillDead.stream().anyMatch(index -> believesLive(roster, index));
        return List.of(Symptom.of("agents that list a stopped member as live", () -> holders(wrong)));
    }

    /** Every live agent must list all of its live peers as alive, at their current addresses. */
    List<Symptom> allKnown() {
        boolean moves = swarm.population().anyMoved()
                || swarm.plan().conditions().obstacles().isSet();
        return List.of(
                Symptom.of(
                        "agents that list a member at a former address",
                        () -> moves ? holders(roster -> roster.any(this::isAtFormerAddress)) : IntStream.empty()),
                Symptom.ofLoss("live agents that a peer does not list as alive", this::doubted));
    }

    private IntStream doubted() {
        Set<Long> seen = new HashSet<>();
        Stream<Roster> rosters =
                UpdateTracker.judged(swarm).mapToObj(this::roster).filter(roster -> seen.add(roster.mark()));
        if (tree) {
            return rosters.mapMultiToInt((roster, doubted) -> roster.forEach(member -> {
                // an agent that moved to another group is LEFT in its former one
                int index =
                        member.status() == Status.ALIVE || member.status() == Status.LEFT ? -1 : view.indexOf(member);
                if (index >= 0 && UpdateTracker.judged(swarm, index)) {
                    doubted.accept(index);
                }
            }));
        }
        int[] live = UpdateTracker.judged(swarm).toArray();
        return rosters.map(roster -> IntStream.of(live)
                        .filter(index -> !believesAlive(roster, index))
                        .toArray())
                .filter(doubted -> doubted.length > 0)
                .limit(Math.ceilDiv(MEMBERS_MAX, swarm.capacity()))
                .flatMapToInt(IntStream::of);
    }

    private boolean isAtFormerAddress(Member member) {
        int index = member.status().live() ? view.indexOf(member) : -1;
        Member self = index >= 0 && UpdateTracker.judged(swarm, index)
                ? Objects.requireNonNull(swarm.agent(index)).roster().find(member.id())
                : null;
        return self != null && !member.address().equals(self.address());
    }

    private boolean isStopped(Member member) {
        int index = member.status().live() ? view.indexOf(member) : -1;
        return index >= 0 && !swarm.running(index);
    }

    /** Returns the agents with such a roster. Many share one, which needs only one test. */
    private IntStream holders(Predicate<Roster> wrong) {
        Map<Long, Boolean> tested = new HashMap<>();
        return UpdateTracker.judged(swarm)
                .filter(index -> tested.computeIfAbsent(roster(index).mark(), _ -> wrong.test(roster(index))));
    }

    private Roster roster(int index) {
        return Objects.requireNonNull(swarm.agent(index)).roster();
    }

    private boolean believesLive(Roster roster, int index) {
        return roster.isLive(swarm.population().id(index));
    }

    private boolean believesAlive(Roster roster, int index) {
        Member member = roster.find(swarm.population().id(index));
        return member != null && member.status() == Status.ALIVE;
    }
}

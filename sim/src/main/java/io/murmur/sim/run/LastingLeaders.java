package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks that the groups and units of lasting agents keep their leaders, and do not depend on the votes of jobs. */
final class LastingLeaders {
    private static final String KEPT = "lasting agents keep their leaders";
    private static final String VOTES = "jobs do not vote beside lasting agents";

    /** A transfer takes less. A leader that stays in its group, and follows no successor, has then lost its lease. */
    private static final int TRANSFER_ROUNDS = 5;
    /** The 5 s within which a split, a merge or the election in a group of jobs is over. */
    private static final int REGROUP_ROUNDS = 25;
    /** Enough to replace all voters of a group that a lasting agent has just entered. */
    private static final int VOTER_ROUNDS = 100;

    private static final int VOTERS_CHECKED_EVERY = 5;

    private final Swarm swarm;
    private final JobDriver jobs;
    private final Map<String, Violation> violations = new TreeMap<>();
    /** The groups and units of lasting agents. */
    private final Map<Long, Led> lastLed = new HashMap<>();
    /** Since when each job has been a voter in one of them. */
    private Map<Seat, Long> voters = new HashMap<>();

    private int losses;
    private long longestRounds;

    /** @param leader -1 if the group has had none yet */
    private record Led(int leader, long round, boolean lost) {}

    private record Seat(long group, int job) {}

    LastingLeaders(Swarm swarm, JobDriver jobs) {
        this.swarm = swarm;
        this.jobs = jobs;
    }

    /** Examines a round that no fault has disturbed. */
    void check() {
        Map<Long, Integer> leaders = new HashMap<>();
        Set<Long> groups = new TreeSet<>();
        IntStream.concat(
                        IntStream.range(0, swarm.lasting()),
                        jobs.running().stream().mapToInt(job -> job.index))
                .forEach(index -> {
                    Hierarchy tree = tree(index);
                    if (tree != null) {
                        tree.led(swarm.nowNanos()).forEach(group -> leaders.put(group, index));
                        if (!swarm.isJob(index) && tree.persistedGroup() != 0) {
                            tree.tree().chain().forEach(unit -> groups.add(unit.group()));
                        }
                    }
                });
        lastLed.keySet().retainAll(groups);
        for (long group : groups) {
            Integer leader = leaders.get(group);
            if (leader == null) {
                checkLeaderless(group, lastLed.computeIfAbsent(group, _ -> new Led(-1, swarm.rounds() - 1, false)));
            } else {
                lastLed.put(group, new Led(leader, swarm.rounds(), false));
            }
        }
        if (swarm.rounds() % VOTERS_CHECKED_EVERY == 0) {
            leaders.keySet().retainAll(groups);
            checkVoters(leaders);
        }
    }

    /** Discards the times so far, because a fault disturbs the swarm. */
    void suspend() {
        lastLed.clear();
        voters.clear();
    }

    private void checkLeaderless(long group, Led last) {
        long rounds = swarm.rounds() - last.round;
        longestRounds = Math.max(longestRounds, rounds);
        Hierarchy leader = last.leader < 0 || swarm.isJob(last.leader) ? null : tree(last.leader);
        boolean lapsed = leader != null
                && leader.view().memberships().stream().anyMatch(own -> own.group() == group && !own.led());
        if (!last.lost && rounds > (lapsed ? TRANSFER_ROUNDS : REGROUP_ROUNDS)) {
            lastLed.put(group, new Led(last.leader, last.round, true));
            losses++;
            String former = last.leader < 0 ? "" : ", when agent " + last.leader + " led it";
            add(KEPT, "group " + Long.toHexString(group) + " has had no leader since round " + last.round + former);
        }
    }

    private void checkVoters(Map<Long, Integer> leaders) {
        Map<Seat, Long> before = voters;
        voters = new HashMap<>();
        leaders.forEach((group, leader) -> {
            Hierarchy tree = tree(leader);
            HardState state = tree == null ? null : tree.hardStates().get(group);
            for (long id : state == null
                    ? new long[0]
                    : state.configuration().members().toArray()) {
                JobDriver.Job job = jobs.find(id);
                if (job != null) {
                    Seat seat = new Seat(group, job.index);
                    long since = before.getOrDefault(seat, swarm.rounds());
                    voters.put(seat, since);
                    if (swarm.rounds() - since > VOTER_ROUNDS) {
                        String where = " has been a voter of group " + Long.toHexString(group);
                        add(VOTES, "agent " + job.index + where + " since round " + since);
                    }
                }
            }
        });
    }

    private @Nullable Hierarchy tree(int index) {
        return swarm.running(index) ? swarm.hierarchy(index) : null;
    }

    private void add(String rule, String what) {
        violations.putIfAbsent(rule, new Violation(rule, swarm.rounds(), what));
    }

    int losses() {
        return losses;
    }

    /** Returns the longest time for which such a group or unit had no acting leader. */
    long longestRounds() {
        return longestRounds;
    }

    List<Violation> violations() {
        return List.copyOf(violations.values());
    }
}

package io.murmur.sim.run;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.Swarm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Finds what live agents retain of jobs that have stopped. */
final class JobRemains {
    /** A roster retains as many members that left as it has had live ones, and at least this many. */
    private static final int LEFT_MIN = 128;

    private final Swarm swarm;
    private final JobDriver jobs;
    private final int leftMax;

    /** @param liveMax the most live members of a roster */
    JobRemains(Swarm swarm, JobDriver jobs, int liveMax) {
        this.swarm = swarm;
        this.jobs = jobs;
        this.leftMax = Math.max(LEFT_MIN, liveMax);
    }

    /** Returns the ways in which agents may remember the jobs that had stopped by a round. */
    List<Symptom> of(long round) {
        LongPredicate stopped = id -> {
            JobDriver.Job job = jobs.find(id);
            return job != null && job.stopRound >= 0 && job.stopRound <= round;
        };
        Predicate<Member> ended = member -> stopped.test(member.id());
        ToLongFunction<Agent> roster = agent -> agent.roster().mark();
        ToLongFunction<Agent> state = agent -> agent.state().root().prefix();
        return List.of(
                holders(
                        "list an ended job as live or dead",
                        roster,
                        agent -> agent.roster().any(ended.and(member -> member.status() != Status.LEFT))),
                holders("list too many jobs as left", roster, agent -> count(agent, ended) > leftMax),
                holders(
                        "await an ended job",
                        Agent::id,
                        agent -> agent.awaited().stream().anyMatch(ended)),
                holders("have a fact of an ended job", state, agent -> has(agent, stopped, JobRemains::isFact)),
                holders("have a counter's share of an ended job", state, agent -> has(agent, stopped, this::isShare)));
    }

    /** Agents with the same key need only one test. */
    private Symptom holders(String what, ToLongFunction<Agent> key, Predicate<Agent> wrong) {
        Map<Long, Boolean> tested = new HashMap<>();
        return Symptom.of(
                "agents that " + what,
                () -> UpdateTracker.judged(swarm).filter(index -> {
                    Agent agent = Objects.requireNonNull(swarm.agent(index));
                    return tested.computeIfAbsent(key.applyAsLong(agent), _ -> wrong.test(agent));
                }));
    }

    private static int count(Agent agent, Predicate<Member> counted) {
        int[] count = {0};
        agent.roster().forEach(member -> count[0] += counted.test(member) ? 1 : 0);
        return count[0];
    }

    private static boolean has(Agent agent, LongPredicate owner, Predicate<Entry> kind) {
        for (Entry entry : agent.state().trie()) {
            if (!entry.isTombstone() && owner.test(entry.owner()) && kind.test(entry)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFact(Entry entry) {
        return FactNames.of(entry) != null;
    }

    /** A job may also have written the sum of other jobs' shares. A share from a partition must wait for its end. */
    private boolean isShare(Entry entry) {
        JobDriver.Job job = jobs.find(entry.owner());
        return job != null && entry.key().equals(job.share) && !job.addedInPartition && !hasSoleSurvivor();
    }

    /** An agent that has lost all its peers cannot know what it has missed, so it folds nothing until it has another. */
    private boolean hasSoleSurvivor() {
        return swarm.lasting() > 1 && UpdateTracker.judged(swarm).limit(2).count() == 1;
    }
}

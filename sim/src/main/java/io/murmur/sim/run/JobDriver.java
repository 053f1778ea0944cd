package io.murmur.sim.run;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.counter.AddOutcome;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.State;
import io.murmur.sim.check.Removals;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Starts and ends a scenario's jobs. They take the places after those of the lasting agents, each its own. */
final class JobDriver {
    private static final long PURPOSE = 0x10B5;
    private static final long LIFETIME = 1;
    private static final long KILLED = 2;
    private static final int RETRY_ROUNDS = 25;

    private final JobPlan plan;
    private final Swarm swarm;
    private final SeededChoice choice;
    private final FalseDeaths falseDeaths;
    private final Removals removals;
    /** The audit of data examines stopped agents too. */
    private final boolean releases;

    private final List<Job> all = new ArrayList<>();
    private final List<Job> running = new ArrayList<>();
    private final List<Job> justStopped = new ArrayList<>();
    private final Map<Long, Job> byId = new HashMap<>();

    /** One job's life. A round is -1 until it has come. */
    static final class Job {
        final int index;
        final int startRound;
        int endRound;
        int readyRound = -1;
        int stopRound = -1;
        boolean killed;
        /** The key of its share of the counter, once it has added. */
        @Nullable
        Hash share;

        boolean addedInPartition;

        /** The lasting agents that had that share when the addition was acknowledged; null until then. */
        @Nullable
        List<Integer> holders;

        private Job(int index, int startRound) {
            this.index = index;
            this.startRound = startRound;
        }
    }

    JobDriver(Scenario scenario, Swarm swarm, FalseDeaths falseDeaths, Removals removals) {
        this.removals = removals;
        this.plan = scenario.jobs();
        this.swarm = swarm;
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.falseDeaths = falseDeaths;
        this.releases = !scenario.expectations().dataIsSafe();
    }

    /**
     * Takes the steps that are due before the next round. Returns false if no job runs or has just stopped.
     *
     * @param starter starts the agent of a new job
     */
    boolean advance(IntConsumer starter) {
        int round = (int) swarm.rounds();
        if (releases) {
            justStopped.forEach(job -> swarm.release(job.index));
        }
        justStopped.clear();
        running.forEach(job -> advance(job, round));
        running.removeIf(job -> job.stopRound >= 0);
        while (all.size() < plan.startedBy(round)) {
            starter.accept(next(round).index);
        }
        return !running.isEmpty() || !justStopped.isEmpty();
    }

    private Job next(int round) {
        Job job = new Job(swarm.lasting() + all.size(), round);
        int spread = Math.max(0, plan.lifetimeRoundsMax() - plan.lifetimeRounds());
        int lifetime = plan.lifetimeRounds() + SeededChoice.below(choice.randomBits(LIFETIME, job.index), spread + 1);
        job.endRound = Math.min(round + lifetime, plan.end() - 1);
        all.add(job);
        running.add(job);
        byId.put(swarm.population().id(job.index), job);
        return job;
    }

    private void advance(Job job, int round) {
        Agent agent = Objects.requireNonNull(swarm.agent(job.index));
        if (job.readyRound < 0 && agent.lifecycle() == Lifecycle.READY && swarm.isReady(job.index)) {
            job.readyRound = round;
        }
        Hash share = job.share;
        if (share != null && job.holders == null && removals.hasConfirmedAddition(job.index)) {
            job.holders = IntStream.range(0, swarm.lasting())
                    .filter(index -> {
                        Agent peer = swarm.agent(index);
                        return peer != null && peer.state().get(share) != null;
                    })
                    .boxed()
                    .toList();
        }
        boolean due = round >= job.endRound;
        if (agent.lifecycle() == Lifecycle.LEFT) {
            stop(job, round);
        } else if (!swarm.running(job.index) || (due && isKilled(job))) {
            job.killed = true;
            stop(job, round);
        } else if (due) {
            falseDeaths.expect(job.index);
            swarm.leave(job.index); // again in each round, because a paused agent misses it
        } else if (plan.adds()
                && job.readyRound >= 0
                && job.holders == null
                && (share == null || (round - job.readyRound) % RETRY_ROUNDS == 0)) {
            swarm.command(job.index, _ -> add(job, agent));
        }
    }

    private boolean isKilled(Job job) {
        return SplitMix64.unit(choice.randomBits(KILLED, job.index)) < plan.killed();
    }

    /** To a job, that is the same as a partition. */
    private boolean halfAreDown() {
        return 2 * IntStream.range(0, swarm.lasting()).filter(swarm::running).count() <= swarm.lasting();
    }

    private void add(Job job, Agent agent) {
        MergingValues values = MergingValues.of(agent);
        State before = agent.state();
        AddOutcome outcome = values.add(agent, swarm.nowNanos(), JobPlan.COUNTER, 1, "task");
        if (outcome instanceof AddOutcome.Added) {
            job.addedInPartition = swarm.isPartitioned() || halfAreDown();
            values.flush(agent, swarm.nowNanos());
            before.trie().forEachMissing(agent.state().trie(), written -> job.share = written.key());
        }
        if (outcome instanceof AddOutcome.Added || outcome instanceof AddOutcome.Repeated) {
            agent.confirmations(swarm.nowNanos()).confirmAll(~job.index);
        }
    }

    private void stop(Job job, int round) {
        swarm.crash(job.index);
        falseDeaths.expect(job.index);
        job.stopRound = round;
        justStopped.add(job);
    }

    /** Returns the jobs so far, in the order of their starts. */
    List<Job> all() {
        return all;
    }

    List<Job> running() {
        return running;
    }

    boolean wasKilled(long id) {
        Job job = find(id);
        return job != null && job.killed;
    }

    /** Returns the job with a member's id, or null. */
    @Nullable
    Job find(long id) {
        return byId.get(id);
    }
}

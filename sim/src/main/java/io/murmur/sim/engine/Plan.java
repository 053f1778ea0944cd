package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Limits;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.PairKeys;
import io.murmur.sim.program.SwarmPrograms;
import io.murmur.sim.voting.Voting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a simulated swarm.
 *
 * @param agents the number of initial agents, which already know each other
 * @param capacity the maximum number of agents, including those that join later; at least {@code agents}
 * @param settings every agent's settings, which are adapted to a tree
 * @param hierarchy every agent's tree settings; null for a flat swarm
 * @param timing the time model
 * @param seed the seed of all randomness
 * @param threads the number of worker threads; does not affect results
 * @param shardSize agents per shard; does not affect results
 * @param conditions the initial network conditions
 * @param start the state in which the initial agents start
 * @param facts the facts that are in place if they start at rest in a tree
 * @param pairsMax the number of pair keys that an agent retains; 0 if agents use none
 * @param machines the machines on which the agents run
 * @param jobs the jobs, which take the last places
 * @param limitsByAgent the limits of each agent in turn; empty if all have those of {@code settings}
 * @param swarmCapacity the limits at which all writers stop, or null
 * @param programs the programs that the agents run, or null
 */
public record Plan(
        int agents,
        int capacity,
        Settings settings,
        @Nullable HierarchySettings hierarchy,
        TimingKind timing,
        long seed,
        int threads,
        int shardSize,
        NetworkConditions conditions,
        Start start,
        FactPlan facts,
        int pairsMax,
        MachinePlan machines,
        JobPlan jobs,
        List<Limits> limitsByAgent,
        @Nullable Limits swarmCapacity,
        @Nullable SwarmPrograms programs) {
    /** The size of the largest preformed tree whose top unit can elect a leader: 128 units of 10,000 agents. */
    public static final int ELECTED_AGENTS_MAX = 1_280_000;

    /** The default number of agents per shard. Their working set fits in one core's cache. */
    private static final int SHARD_SIZE_DEFAULT = 4_096;

    private static final int SHARD_SIZE_MAX = 1 << 20;
    private static final int SHARDS_MAX = 1_024;

    /** Continuous time visits every shard thousands of times per interval. */
    private static final int CONTINUOUS_SHARDS_MAX = 16;

    /** The state in which the initial agents start. */
    public enum Start {
        /** All agents gossip in every round. A tree's groups and units exist, and have yet to elect their leaders. */
        FORMED,
        /** Gossip has backed off. A tree has its leaders, leases, reports and directories. */
        AT_REST
    }

    /** The assignment of agents to shards of equal size. */
    record Layout(int agents, int shardSize) {
        int shards() {
            return (agents + shardSize - 1) / shardSize;
        }

        int shardOf(int agent) {
            return agent / shardSize;
        }

        int first(int shard) {
            return shard * shardSize;
        }

        int count(int shard) {
            return Math.min(shardSize, agents - first(shard));
        }
    }

    public Plan {
        if (agents < 0 || capacity < Math.max(1, agents)) {
            throw new IllegalArgumentException(agents + " agents with a capacity of " + capacity);
        }
        if (threads < 1 || shardSize < 1 || shardSize > SHARD_SIZE_MAX) {
            throw new IllegalArgumentException(threads + " threads, " + shardSize + " agents per shard");
        }
        settings = AgentFactory.of(settings, hierarchy).settings();
    }

    /** Returns whether the preformed tree of this size is stable, so that no group or unit has to split first. */
    public static boolean canStartElected(int agents, HierarchySettings hierarchy) {
        return agents <= ELECTED_AGENTS_MAX && hierarchy.formation().groupMax() >= GroupLayout.MEMBERS;
    }

    /** Returns whether a tree's initial groups need not split. */
    public static boolean startsWithinBounds(int agents, HierarchySettings hierarchy) {
        return hierarchy.formation().groupMax()
                >= Math.ceilDiv(agents, GroupLayout.of(agents).groups());
    }

    /** Returns the pair keys of some consecutive agents. */
    PairKeys pairKeys(int first, int count) {
        int groups =
                hierarchy == null || agents == 0 ? 0 : GroupLayout.of(agents).groups();
        return new PairKeys(seed, first, count, agents, groups, pairsMax);
    }

    /** Returns the voters of the programs, or null if there are none. */
    @Nullable
    Voting voting() {
        return programs == null ? null : programs.voters();
    }

    /** Returns an agent's own settings. */
    Settings settings(int agent) {
        Limits limits = limitsByAgent.isEmpty() ? settings.limits() : limitsByAgent.get(agent % limitsByAgent.size());
        if (agent >= lasting() && jobs.entries() > 0) {
            limits = limits.within(new Limits(1, 0, jobs.entries(), Long.MAX_VALUE));
        }
        return new Settings(
                settings.gossip(), settings.membership(), limits, settings.allowance(), settings.leaveNanos());
    }

    /** Returns the bytes that an agent can send in a second, or 0 for no limit. */
    int bandwidth(int agent) {
        return jobs.bandwidth() > 0 && agent >= lasting() ? jobs.bandwidth() : conditions.bandwidth();
    }

    boolean limitsBandwidth() {
        return jobs.bandwidth() > 0 || conditions.bandwidth() > 0;
    }

    /** Returns the number of places for agents that are not jobs. */
    int lasting() {
        return capacity - jobs.count();
    }

    AgentFactory factory() {
        return AgentFactory.of(settings, hierarchy);
    }

    Layout layout() {
        return new Layout(capacity, machines.shardSize(shardSize));
    }

    /** Returns the default shard size for a swarm. It grows with the swarm to limit the number of shard pairs. */
    public static int shardSize(int agents, TimingKind timing) {
        int shards = timing == TimingKind.LOCKSTEP ? SHARDS_MAX : CONTINUOUS_SHARDS_MAX;
        return Math.min(SHARD_SIZE_MAX, Math.max(SHARD_SIZE_DEFAULT, Math.ceilDiv(agents, shards)));
    }
}

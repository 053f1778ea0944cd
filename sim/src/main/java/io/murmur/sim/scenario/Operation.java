package io.murmur.sim.scenario;

import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.hierarchical.query.summary.Shape;
import java.util.List;

/** Something that an application or an operator does at an agent, before each of some rounds. */
public sealed interface Operation {
    /** Stands for a random running agent, drawn anew for each round. */
    int RANDOM = -1;

    /** Returns the rounds, in ascending order. */
    List<Integer> at();

    /** Returns whether the simulator can run this only in a tree. */
    default boolean needsTree() {
        return this instanceof Count
                || this instanceof Lookup
                || this instanceof Register
                || this instanceof Publish
                || this instanceof Rollup;
    }

    /** Returns the index of the agent that does it, or {@link #RANDOM}. */
    default int agent() {
        return RANDOM;
    }

    /**
     * What each run of an operation must achieve. 0 disables a limit.
     *
     * @param exact whether the answer must be whole and equal to the truth
     * @param withinMillis the limit on its simulated time
     * @param datagramsPerAgent the limit on its datagrams, divided by the number of agents
     * @param goneWithinMillis how long a watch may list an instance whose agent has crashed
     * @param groupGoneWithinMillis the same if the agent's whole group has crashed
     */
    record Expected(
            boolean exact,
            int withinMillis,
            double datagramsPerAgent,
            int goneWithinMillis,
            int groupGoneWithinMillis) {
        /** Expects only the invariants. */
        public static final Expected NOTHING = new Expected(false, 0, 0, 0, 0);
    }

    /** An operation that sends one request down the tree. */
    sealed interface Gather extends Operation {
        /** Returns when the agent settles for a partial answer. */
        int deadlineMillis();

        Expected expect();
    }

    /** Lists the first {@code limit} live members whose tags meet the conditions. */
    record Members(List<Integer> at, int agent, String where, int limit, int deadlineMillis, Expected expect)
            implements Gather {}

    /** Chooses {@code count} of the live members whose tags meet the conditions, ranked {@code by} readings. */
    record Choose(List<Integer> at, int agent, String where, String by, int count, int deadlineMillis, Expected expect)
            implements Gather {
        public Criteria criteria() {
            return Criteria.parse(by.isEmpty() ? null : by);
        }
    }

    /** Counts the agents that hold the workload's first write. */
    record Count(List<Integer> at, int agent, int deadlineMillis, Expected expect) implements Gather {}

    /** Counts the live members by the swarm keys that they hold. */
    record Tally(List<Integer> at, int agent, int deadlineMillis, Expected expect) implements Gather {}

    /**
     * Adds up one reading of all live agents.
     *
     * @param proof whether a proof must lead from a random agent's reading to the top
     */
    record Aggregate(
            List<Integer> at, int agent, int reading, Shape with, boolean proof, int deadlineMillis, Expected expect)
            implements Gather {}

    /** Defines a published aggregate, unless it exists. It completes when every live agent holds the exact result. */
    record Publish(List<Integer> at, int agent, int reading, Shape with, Expected expect) implements Operation {}

    /**
     * Some agents report new values for all their readings.
     *
     * @param share the fraction of the running agents, 0 to 1
     */
    record Report(List<Integer> at, double share) implements Operation {}

    /**
     * Some agents publish that they hold other swarm keys.
     *
     * @param holds the numbers of the keys, primary first
     * @param share the fraction of the running agents, 0 to 1
     */
    record Keys(List<Integer> at, List<Integer> holds, double share) implements Operation {}

    /** Replaces the swarm's key. It is exact if all running agents then have only the new key, and none was cut off. */
    record Rotate(List<Integer> at, int agent, Expected expect) implements Operation {}

    /**
     * Looks up the instances of a service.
     *
     * @param watch whether the agent keeps asking until the run ends
     */
    record Lookup(List<Integer> at, int agent, String service, boolean watch, Expected expect) implements Operation {}

    /** Adds an instance of a service. It completes when every watch of that service lists it. */
    record Register(List<Integer> at, int agent, String service, Expected expect) implements Operation {}

    /**
     * Asks all initial agents a question, for which they make the same choice. Its time counts from the last ballot.
     *
     * @param silent the fraction of the roll that does not vote, rounded up
     * @param spreadMillis the time over which the agents vote, from the start
     * @param openMillis the time until the question's deadline
     * @param bls whether ballots have real signatures
     */
    record Census(
            List<Integer> at, int agent, double silent, int spreadMillis, int openMillis, boolean bls, Expected expect)
            implements Operation {}

    /**
     * All agents pass the number of datagrams that they send up the tree, as they would their metrics.
     *
     * @param every the rounds between an agent's flushes
     * @param rounds the rounds over which they count. It completes when all of that is exported
     */
    record Rollup(List<Integer> at, RollupLevel by, int every, int rounds, Expected expect) implements Operation {}

    /** Measures the agents' entries, heap and traffic over some rounds. */
    record Measure(List<Integer> at, int rounds) implements Operation {}
}

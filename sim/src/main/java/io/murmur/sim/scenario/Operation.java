package io.murmur.sim.scenario;

import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;
import io.murmur.sim.scenario.SharedKeys.Agent;
import io.murmur.sim.scenario.SharedKeys.At;
import io.murmur.sim.scenario.SharedKeys.Conditions;
import io.murmur.sim.scenario.SharedKeys.Deadline;
import io.murmur.sim.scenario.SharedKeys.Expect;
import io.murmur.sim.scenario.SharedKeys.Reading;
import io.murmur.sim.scenario.SharedKeys.Service;
import io.murmur.sim.scenario.SharedKeys.With;
import java.util.List;

/** Something that an application or an operator does at an agent, before each of some rounds. */
@Kinds({
    Operation.Members.class,
    Operation.Choose.class,
    Operation.Count.class,
    Operation.Keys.class,
    Operation.Tally.class,
    Operation.Rotate.class,
    Operation.Report.class,
    Operation.Aggregate.class,
    Operation.Publish.class,
    Operation.Lookup.class,
    Operation.Register.class,
    Operation.Census.class,
    Operation.Rollup.class,
    Operation.Measure.class
})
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

    /** What each run of an operation must achieve. 0 disables a limit. */
    record Expected(
            @Key("the answer is whole, and equals the simulator's own")
            boolean exact,

            @Key("the limit on its simulated time, in ms") int withinMillis,

            @Key(value = "the limit on its datagrams, divided by the number of agents", max = 1_000)
            double datagramsPerAgent,

            @Key("how long a watch may list an instance whose agent has crashed, in ms")
            int goneWithinMillis,

            @Key("the same if the agent's whole group has crashed")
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
    @Kind(
            name = "members",
            meaning = "lists live members, as `murmur members --where`",
            example = "at: 20, expect: {exact: true}")
    record Members(
            @At List<Integer> at,
            @Agent int agent,
            @Conditions String where,

            @Key(value = "the size of the page", byDefault = "100", min = 1, max = PagedQuery.LIMIT_MAX)
            int limit,

            @Deadline int deadlineMillis,
            @Expect Expected expect)
            implements Gather {}

    /** Chooses {@code count} of the live members whose tags meet the conditions, ranked {@code by} readings. */
    @Kind(name = "choose", meaning = "chooses agents for a task, as `murmur choose`", example = "at: 21, count: 5")
    record Choose(
            @At List<Integer> at,
            @Agent int agent,
            @Conditions String where,

            @Key(
                    value = "readings with their weights and ranges, such as `reading0:2:0..1000,reading1:1000..0`",
                    form = "text")
            String by,

            @Key(value = "the number of agents", byDefault = "1", min = 1, max = SelectionRequest.COUNT_MAX)
            int count,

            @Deadline int deadlineMillis,
            @Expect Expected expect)
            implements Gather {
        public Criteria criteria() {
            return Criteria.parse(by.isEmpty() ? null : by);
        }
    }

    /** Counts the agents that hold the workload's first write. */
    @Kind(
            name = "count",
            meaning = "counts the holders of the workload's first write, as `murmur count --key`",
            example = "at: [22, 32]")
    record Count(
            @At List<Integer> at,
            @Agent int agent,
            @Deadline int deadlineMillis,
            @Expect Expected expect) implements Gather {}

    /** Counts the live members by the swarm keys that they hold. */
    @Kind(
            name = "tally",
            meaning = "counts live members by the keys that they hold, as `murmur keys`",
            example = "at: 40")
    record Tally(
            @At List<Integer> at,
            @Agent int agent,
            @Deadline int deadlineMillis,
            @Expect Expected expect) implements Gather {}

    /** Adds up one reading of all live agents. */
    @Kind(
            name = "aggregate",
            meaning = "adds up a reading of all agents, as `murmur aggregate get`",
            example = "at: 45, with: histogram")
    record Aggregate(
            @At List<Integer> at,
            @Agent int agent,
            @Reading int reading,
            @With Shape with,

            @Key("whether a proof must lead from a random agent's value to the top")
            boolean proof,

            @Deadline int deadlineMillis,
            @Expect Expected expect)
            implements Gather {}

    /** Defines a published aggregate, unless it exists. It completes when every live agent holds the exact result. */
    @Kind(
            name = "publish",
            meaning = "defines an aggregate with `--publish` unless it exists, and every live agent must come to hold"
                    + " the exact result",
            example = "at: 31")
    record Publish(
            @At List<Integer> at,
            @Agent int agent,
            @Reading int reading,
            @With Shape with,
            @Expect Expected expect) implements Operation {}

    /** Some agents report new values for all their readings. */
    @Kind(name = "report", meaning = "agents report new values, as `murmur report`", example = "at: 30")
    record Report(
            @At List<Integer> at,

            @Key(value = "the fraction of the running agents", byDefault = "1")
            double share) implements Operation {}

    /** Some agents publish that they hold other swarm keys. */
    @Kind(
            name = "keys",
            meaning = "agents publish that they hold other swarm keys, as in a change of keys",
            example = "at: 23, holds: [2, 1]")
    record Keys(
            @At List<Integer> at,

            @Key(
                    value = "the numbers of the keys, primary first",
                    byDefault = "1",
                    max = 65_535,
                    oneOrMore = true,
                    alwaysWritten = true,
                    form = "key numbers")
            List<Integer> holds,

            @Key(value = "the fraction of the running agents", byDefault = "1")
            double share)
            implements Operation {}

    /** Replaces the swarm's key. It is exact if all running agents then have only the new key, and none was cut off. */
    @Kind(
            name = "rotate",
            meaning = "replaces the swarm's key, as `murmur keys rotate`; exact if all running agents then have only"
                    + " the new key, and none was cut off",
            example = "at: 10")
    record Rotate(
            @At List<Integer> at, @Agent int agent, @Expect Expected expect) implements Operation {}

    /** Looks up the instances of a service. */
    @Kind(
            name = "lookup",
            meaning = "looks up the instances of a service",
            example = "at: 20, service: web, watch: true")
    record Lookup(
            @At List<Integer> at,
            @Agent int agent,
            @Service String service,

            @Key("whether the agent keeps watching until the run ends")
            boolean watch,

            @Expect Expected expect)
            implements Operation {}

    /** Adds an instance of a service. It completes when every watch of that service lists it. */
    @Kind(
            name = "register",
            meaning = "an agent adds an instance of a service, and each watch of that service must come to list it",
            example = "at: 25, service: web")
    record Register(
            @At List<Integer> at,
            @Agent int agent,
            @Service String service,
            @Expect Expected expect) implements Operation {}

    /**
     * Asks all initial agents a question, for which they make the same choice. Its time counts from the last ballot.
     */
    @Kind(
            name = "census",
            meaning = "asks all initial agents, as `murmur propose --census`; its time counts from the last ballot",
            example = "at: 5, silent: 0.1")
    record Census(
            @At List<Integer> at,
            @Agent int agent,

            @Key("the fraction of the roll that does not vote, rounded up")
            double silent,

            @Key("the time over which the agents vote, in ms")
            int spreadMillis,

            @Key(value = "the time until the question's deadline, in ms", byDefault = "600000", min = 1)
            int openMillis,

            @Key("whether ballots have real signatures, which cost about 1 ms each")
            boolean bls,

            @Expect Expected expect)
            implements Operation {}

    /**
     * All agents pass the number of datagrams that they send up the tree, as they would their metrics.
     *
     * @param rounds the rounds over which they count. It completes when all of that is exported
     */
    @Kind(
            name = "rollup",
            meaning = "adds up the datagrams that agents send, as `telemetry.rollup`, and compares the exported total"
                    + " with the truth",
            example = "at: 10, by: unit")
    record Rollup(
            @At List<Integer> at,

            @Key(
                    value = "whose leader exports",
                    byDefault = "group",
                    words = {"group", "unit"},
                    alwaysWritten = true)
            RollupLevel by,

            @Key(value = "the rounds between an agent's exports", byDefault = "50", min = 1, max = Key.ROUNDS_MAX)
            int every,

            @Key(value = "the rounds over which agents count", byDefault = "100", min = 1, max = Key.ROUNDS_MAX)
            int rounds,

            @Expect Expected expect)
            implements Operation {}

    /** Measures the agents' entries, heap and traffic over some rounds. */
    @Kind(
            name = "measure",
            meaning = "measures the entries, heap and traffic of the median agent and of the heaviest leader",
            example = "at: 50")
    record Measure(
            @At List<Integer> at,

            @Key(value = "the rounds over which traffic is measured", byDefault = "10", min = 1, max = Key.ROUNDS_MAX)
            int rounds)
            implements Operation {}
}

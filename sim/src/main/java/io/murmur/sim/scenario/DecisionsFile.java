package io.murmur.sim.scenario;

import static io.murmur.sim.format.Key.Unit.DURATION;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.QuestionBatch;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;
import io.murmur.voting.epoch.Epoch;
import java.lang.annotation.Retention;
import java.util.List;
import java.util.Optional;

/** The keys of a voting scenario for whole agents. Times are in nanoseconds. */
record DecisionsFile(
        @Key(byDefault = "" + DecisionsPlan.VOTERS_DEFAULT, min = 1, max = Epoch.VOTERS_MAX)
        int agents,

        @Key(max = 1_000) int observers,
        @Key(oneOrMore = true) List<String> troubles,
        @Key(min = 8, max = 128) Optional<Integer> groupMax,
        @Key double nat,
        @Key(min = 1) Optional<Integer> blocksKept,
        @Key(min = 1) Optional<Integer> resultsKept,
        @Key List<Questions> questions,
        @Key List<Item> faults,
        @Key Optional<Countersign> countersign,

        @Key(byDefault = "1", min = Long.MIN_VALUE, max = Long.MAX_VALUE)
        long seed) {
    private static final long WEEK_SECONDS = 7 * 24 * 3_600;

    @Key(unit = DURATION, max = WEEK_SECONDS)
    @Retention(RUNTIME)
    @interface Time {}

    @Key(unit = DURATION, max = WEEK_SECONDS, required = "to: when the fault ends")
    @Retention(RUNTIME)
    @interface End {}

    @Key(oneOrMore = true, required = "agents: names such as v0 and o0, or voters, observers or all")
    @Retention(RUNTIME)
    @interface Agents {}

    record Questions(
            @Key(oneOrMore = true) List<String> by,
            @Time long at,
            @Key(byDefault = "1", min = 1, max = 100_000) int count,

            @Key(byDefault = "100ms", unit = DURATION, max = 3_600)
            long every,

            @Key(byDefault = "accept") QuestionBatch.Answers answers,
            @Time Optional<Long> until,
            @Time long answerAfter,
            @Time Optional<Long> cancelAfter) {}

    record Countersign(
            @Key(oneOrMore = true) List<String> silent,
            @Key(oneOrMore = true) List<String> forge) {}

    /** An item under {@code faults}. */
    @Kinds({Crash.class, Restore.class, Partition.class, Loss.class, Load.class, Clock.class, Replace.class, Fork.class
    })
    sealed interface Item {}

    @Kind(name = "crash")
    record Crash(
            @Time long from,
            @Time Optional<Long> to,
            @Agents List<String> agents) implements Item {}

    @Kind(name = "restore")
    record Restore(
            @Time long from,
            @End long to,
            @Agents List<String> agents,
            @Time long copy) implements Item {
        Restore {
            KeyBinder.require(copy <= from, "a copy that is taken no later than from");
        }
    }

    @Kind(name = "partition")
    record Partition(@Time long from, @End long to, @Agents List<String> agents) implements Item {}

    @Kind(name = "loss")
    record Loss(
            @Time long from,
            @Time Optional<Long> to,
            @Key double share,
            @Key(unit = DURATION, max = 60) long latency) implements Item {}

    @Kind(name = "load")
    record Load(
            @Time long from,
            @Time Optional<Long> to,
            @Agents List<String> agents,
            @Key(byDefault = "0.5") double share) implements Item {
        Load {
            KeyBinder.require(share < 1, "a share below 1");
        }
    }

    @Kind(name = "clock")
    record Clock(
            @Time long from,
            @Time Optional<Long> to,
            @Agents List<String> agents,
            @Time long ahead,
            @Time long behind) implements Item {}

    @Kind(name = "replace")
    record Replace(
            @Time long at, @Agents List<String> agents, @Key List<String> factors) implements Item {}

    @Kind(name = "fork")
    record Fork(
            @Time long from,
            @End long to,
            @Agents List<String> agents,
            @Time long copy) implements Item {
        Fork {
            KeyBinder.require(copy <= from, "a copy that is taken no later than from");
        }
    }
}

package io.murmur.sim.scenario;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import io.murmur.hierarchical.query.aggregate.Definitions;
import io.murmur.sim.format.Key;
import java.lang.annotation.Retention;

/** The keys that several kinds of fault or of operation have. */
final class SharedKeys {
    private SharedKeys() {}

    @Key("the fraction of the running agents, if `count` is 0")
    @Retention(RUNTIME)
    @interface Share {}

    @Key("the number of agents")
    @Retention(RUNTIME)
    @interface Count {}

    @Key(
            value = "limits the fault to a region, or to a list of regions",
            name = "region",
            oneOrMore = true,
            form = "a name")
    @Retention(RUNTIME)
    @interface Region {}

    @Key(
            value = "the round before which the operation starts, or a list of such rounds",
            byDefault = "0",
            max = Key.ROUNDS_MAX,
            oneOrMore = true,
            alwaysWritten = true,
            form = "rounds")
    @Retention(RUNTIME)
    @interface At {}

    @Key(
            value = "the agent that does it, counted from 0",
            byDefault = "" + Operation.RANDOM,
            max = Key.AGENTS_MAX - 1,
            shownDefault = "a random one",
            form = "an index")
    @Retention(RUNTIME)
    @interface Agent {}

    @Key(value = "when a gather settles for a partial answer, in ms", byDefault = "3000", min = 1, max = 60_000)
    @Retention(RUNTIME)
    @interface Deadline {}

    @Key("what the operation must achieve each time; 0 disables a limit")
    @Retention(RUNTIME)
    @interface Expect {}

    @Key(value = "conditions on tags, such as `tag0=7,tag1!=3`", form = "text")
    @Retention(RUNTIME)
    @interface Conditions {}

    @Key(value = "the service's name", byDefault = "service0", alwaysWritten = true, form = "a name")
    @Retention(RUNTIME)
    @interface Service {}

    @Key(value = "which of the agents' readings, counted from 0", max = Definitions.MAX - 1)
    @Retention(RUNTIME)
    @interface Reading {}

    @Key(
            value = "what it has besides count, sum and extremes",
            byDefault = "plain",
            alwaysWritten = true,
            form = "plain, top:K, histogram, distinct")
    @Retention(RUNTIME)
    @interface With {}
}

package io.murmur.sim.merging;

import io.murmur.crdt.ValueWriter;
import io.murmur.crdt.counter.CounterWriter;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/** The changes that applications make to values that merge. */
public record MergingPlan(
        @Key("changes before each round of the workload, each to a random value")
        int perRound,

        @Key(value = "the number of values of each kind", byDefault = "2", min = 1, max = CounterWriter.COUNTERS_MAX)
        int names,

        @Key(
                value = "the number of possible elements of a set, and fields of a map",
                byDefault = "8",
                min = 1,
                max = ValueWriter.ELEMENTS_MAX)
        int elements,

        @Key(
                value = "at the end, the values include every accepted change; turn it off if faults destroy"
                        + " unreplicated writes",
                byDefault = "true")
        boolean exact,

        @Key("the run continues until each counter is one entry, and no superseded part is left")
        boolean compact) {
    /** No changes. */
    public static final MergingPlan NONE = Property.defaults(MergingPlan.class);
}

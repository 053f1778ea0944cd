package io.murmur.sim.scenario;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/** Applications that write as fast as their agents accept it. */
public record Flood(
        @Key("the number of agents, from the first, that have a noisy application")
        int agents,

        @Key(value = "the first round that is preceded by writes", max = Key.ROUNDS_MAX)
        int from,

        @Key(
                value = "the last round that is preceded by writes",
                follows = "from",
                max = Key.ROUNDS_MAX,
                shownDefault = "as `from`",
                example = "200")
        int to,

        @Key(
                value = "the most entries that each writes before a round",
                byDefault = "256",
                min = Flood.BATCH,
                max = 100_000)
        int perRound,

        @Key(value = "the size of a value", byDefault = "40", max = 16_384)
        int valueBytes,

        @Key(value = "the number of keys, which are overwritten", byDefault = "2048", min = Flood.BATCH, max = 100_000)
        int keys,

        @Key(
                value = "the rounds within which a write must reach all agents",
                byDefault = "15",
                min = 1,
                max = Key.ROUNDS_MAX)
        int lagRoundsMax) {
    /** No flood. The other components are the defaults. */
    public static final Flood NONE = Property.defaults(Flood.class);

    /** The entries of one write. */
    public static final int BATCH = 64;

    public boolean isSet() {
        return agents > 0;
    }
}

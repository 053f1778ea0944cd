package io.murmur.sim.scenario;

import static io.murmur.sim.scenario.Flood.NONE;
import static io.murmur.sim.scenario.ScenarioKeys.ROUNDS_MAX;

/** The keys under {@code flood}. */
final class FloodKeys {
    private static final int ENTRIES_MAX = 100_000;
    private static final int VALUE_BYTES_MAX = 16_384;

    private static final Key<Integer> FROM =
            Key.integer("from", 0, 0, ROUNDS_MAX, "the first round that is preceded by writes");

    static final KeyGroup<Flood> FLOOD = KeyGroup.of(
            "flood",
            Flood.class,
            "Applications that write batches as fast as their agents accept them, beside a quiet one.",
            "",
            Key.integer("agents", 0, "the number of agents, from the first, that have a noisy application"),
            FROM,
            Key.dependent("to", "as `from`", 0, ROUNDS_MAX, "the last round that is preceded by writes", FloodKeys::to)
                    .omittedIf(Flood.class, flood -> flood.to() == flood.from()),
            Key.integer(
                    "perRound",
                    NONE.perRound(),
                    Flood.BATCH,
                    ENTRIES_MAX,
                    "the most entries that each writes before a round"),
            Key.integer("valueBytes", NONE.valueBytes(), 0, VALUE_BYTES_MAX, "the size of a value"),
            Key.integer("keys", NONE.keys(), Flood.BATCH, ENTRIES_MAX, "the number of keys, which are overwritten"),
            Key.integer(
                    "lagRoundsMax",
                    NONE.lagRoundsMax(),
                    1,
                    ROUNDS_MAX,
                    "the rounds within which a write must reach all agents"));

    private FloodKeys() {}

    private static int to(Section flood) {
        int from = flood.get(FROM);
        return (int) flood.whole("to", from, from, ROUNDS_MAX);
    }
}

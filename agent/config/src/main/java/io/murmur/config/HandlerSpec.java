package io.murmur.config;

import java.util.List;

/**
 * A command that the agent runs when something happens.
 *
 * @param on what it waits for
 * @param name of the event or query; empty for events with any name
 * @param run the program and its arguments; no shell reads them
 * @param within how long the command may take
 */
public record HandlerSpec(Occasion on, String name, List<String> run, ConfigDuration within) {
    private static final ConfigDuration WITHIN_MAX = ConfigDuration.parse("1h");

    /** What holds where nothing is said. It is no handler yet. */
    static final HandlerSpec NONE = new HandlerSpec(Occasion.EVENT, "", List.of(), ConfigDuration.parse("30s"));

    public HandlerSpec {
        Check.that(on.named() || name.isEmpty(), "name is for on: event and on: query");
        Check.that(on != Occasion.QUERY || !name.isEmpty(), "on: query needs the name of the query");
        Check.that(
                within.nanos() >= 1_000_000 && within.nanos() <= WITHIN_MAX.nanos(),
                "within must be 1ms to " + WITHIN_MAX);
    }
}

package io.murmur.config;

import java.util.List;

/**
 * Event handling.
 *
 * @param handlers the commands that the agent runs on events
 */
public record EventConfig(@Live List<HandlerSpec> handlers) implements Config.Section {
    /** The maximum number of handlers per agent. */
    public static final int HANDLERS_MAX = 32;

    static final EventConfig DEFAULT = new EventConfig(List.of());

    public EventConfig {
        Check.that(handlers.size() <= HANDLERS_MAX, "handlers can have at most " + HANDLERS_MAX + " commands");
        Check.that(
                handlers.stream().noneMatch(handler -> handler.run().isEmpty()),
                "each handler needs run: a list of the program and its arguments");
    }
}

package io.murmur.config;

import java.util.List;

/**
 * What the agent does when something happens.
 *
 * @param handlers the commands that it runs
 */
public record EventConfig(@Live List<HandlerSpec> handlers) implements Config.Section {
    /** The most handlers of an agent. */
    public static final int HANDLERS_MAX = 32;

    static final EventConfig DEFAULT = new EventConfig(List.of());

    public EventConfig {
        Check.that(handlers.size() <= HANDLERS_MAX, "handlers has up to " + HANDLERS_MAX + " commands");
        Check.that(
                handlers.stream().noneMatch(handler -> handler.run().isEmpty()),
                "each of the handlers needs run: a list of the program and its arguments");
    }
}

package io.murmur.config;

import java.util.List;

/**
 * A command that the agent runs on an event.
 *
 * @param on the kind of event
 * @param name the name of the event or query, or a prefix of the question's text; empty to match all
 * @param run the program and its arguments, which are not passed through a shell
 * @param within the command's timeout
 */
public record HandlerSpec(HandlerTrigger on, String name, List<String> run, ConfigDuration within) {
    private static final ConfigDuration WITHIN_MAX = ConfigDuration.parse("1h");

    /** The defaults of a handler. Not a valid handler, since it has no command. */
    static final HandlerSpec NONE = new HandlerSpec(HandlerTrigger.EVENT, "", List.of(), ConfigDuration.parse("30s"));

    public HandlerSpec {
        Check.that(on.named() || name.isEmpty(), "name applies only to on: event, on: query and on: question");
        Check.that(on != HandlerTrigger.QUERY || !name.isEmpty(), "on: query needs the name of the query");
        Check.that(
                within.nanos() >= 1_000_000 && within.nanos() <= WITHIN_MAX.nanos(),
                "within must be 1ms to " + WITHIN_MAX);
    }
}

package io.murmur.config;

import java.util.List;

/**
 * A command that the agent runs on an event.
 *
 * @param on the kind of event
 * @param name the name of the event or query, a prefix of the question's text, or the service whose calls it takes; empty to match all
 * @param run the program and its arguments, which are not passed through a shell
 * @param within the command's timeout
 * @param concurrency how many calls it takes at once
 * @param tags those of its instance of the service
 */
public record HandlerSpec(
        HandlerTrigger on, String name, List<String> run, ConfigDuration within, int concurrency, Tags tags) {
    private static final int CONCURRENCY_MAX = 1_024;
    private static final ConfigDuration WITHIN = ConfigDuration.parse("30s");
    private static final ConfigDuration WITHIN_MAX = ConfigDuration.parse("1h");

    /** The defaults of a handler. Not a valid handler, since it has no command. */
    static final HandlerSpec NONE = new HandlerSpec(HandlerTrigger.EVENT, "", List.of(), WITHIN);

    /** Creates a handler with the default concurrency, and without tags. */
    public HandlerSpec(HandlerTrigger on, String name, List<String> run, ConfigDuration within) {
        this(on, name, run, within, 1, Tags.NONE);
    }

    @SuppressWarnings("ReferenceEquality") // a value that nothing sets is the default itself
    public HandlerSpec {
        if (on == HandlerTrigger.CALL) {
            Check.that(!name.isEmpty(), "on: call needs the name of a service");
            var _ = new ServiceSpec(name, "", "", 0, tags, CheckSpec.NONE); // validates them
            Check.that(
                    concurrency >= 1 && concurrency <= CONCURRENCY_MAX, "concurrency must be 1 to " + CONCURRENCY_MAX);
            within = within == WITHIN ? WITHIN_MAX : within; // a call has its own deadline
        } else {
            Check.that(concurrency == 1 && tags.isEmpty(), "concurrency and tags apply only to on: call");
        }
        Check.that(
                on.named() || name.isEmpty(), "name applies only to on: event, on: query, on: question and on: call");
        Check.that(on != HandlerTrigger.QUERY || !name.isEmpty(), "on: query needs the name of the query");
        Check.that(
                within.nanos() >= 1_000_000 && within.nanos() <= WITHIN_MAX.nanos(),
                "within must be 1ms to " + WITHIN_MAX);
    }
}

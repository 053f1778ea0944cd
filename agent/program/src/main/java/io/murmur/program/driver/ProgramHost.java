package io.murmur.program.driver;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.state.Writer;
import org.jspecify.annotations.Nullable;

/** The services that a {@link Driver} needs from its host. Called only while the driver handles an input. */
public interface ProgramHost {
    /** Schedules one call of {@link Driver#fire}. A host with coarse ticks may fire up to half a tick early. */
    void schedule(long delayNanos, long token);

    /** Returns the agent's identity in owned keys. */
    Writer writer();

    /** Returns the agent's name, or null to use the one in its roster. */
    default @Nullable String name() {
        return null;
    }

    /** Converts input time to the agent's wall clock, in Unix milliseconds. */
    long wallMillis(long nowNanos);

    /**
     * Sets one of the agent's readings or, with null, withdraws it.
     *
     * @throws IllegalArgumentException if the agent has no room for another
     */
    void report(String name, @Nullable Reading reading);

    /** Adds to a counter of the program. The name has passed {@code Readings.requireName}. */
    void count(String figure, long amount);

    /** Adds a finite sample to a distribution of the program. The name has passed {@code Readings.requireName}. */
    void record(String figure, double sample);

    /** Reports that an event or a result was dropped because its queue was full. */
    void overflowed();

    /** Returns the evaluator for the tag filters of events. */
    default Audience.Tags tags() {
        return Audience.Tags.NONE;
    }

    /** Returns false while writes must be refused, as when they cannot be persisted. */
    default boolean mayWrite() {
        return true;
    }

    /** Reports that a call with this number is about to start. Returns the trace context for its request, or "". */
    default String calling(long number) {
        return "";
    }

    /** Reports the response to a call that the agent has received. */
    default void responded(long call, CallOutcome outcome) {}
}

package io.murmur.client.merging;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Request;
import java.time.Duration;

/** The values that merge. They need no setup, but a name has only one kind. Immutable and thread-safe. */
public final class MergingValues {
    private final Connection agent;
    private final int copies;
    private final Duration within;

    /** Use {@link io.murmur.client.MurmurClient#values} instead. */
    public MergingValues(Connection agent) {
        this(agent, 1, Duration.ZERO);
    }

    private MergingValues(Connection agent, int copies, Duration within) {
        this.agent = agent;
        this.copies = copies;
        this.within = within;
    }

    /**
     * Returns a view whose changes wait for replication, or throw a {@link io.murmur.client.TooFewCopiesException}.
     *
     * @param copies the number of agents that must have a change, including this one, from 1 to 128
     * @param within how long to wait for them, at most a minute
     */
    public MergingValues withCopies(int copies, Duration within) {
        return new MergingValues(agent, copies, within);
    }

    /** Returns a counter, which starts at 0. */
    public SwarmCounter counter(String name) {
        return new SwarmCounter(this, name);
    }

    /** Returns a set of strings, which starts empty. */
    public SwarmSet set(String name) {
        return new SwarmSet(this, name);
    }

    /** Returns a map, which starts empty. */
    public SwarmMap map(String name) {
        return new SwarmMap(this, name);
    }

    /** Returns the highest number that any agent offers under a name. */
    public Extreme maximum(String name) {
        return new Extreme(this, "maxima", name);
    }

    /** Returns the lowest number that any agent offers under a name. */
    public Extreme minimum(String name) {
        return new Extreme(this, "minima", name);
    }

    Connection agent() {
        return agent;
    }

    JsonNode write(Request request) {
        return agent.send(
                copies == 1
                        ? request
                        : request.with("copies", String.valueOf(copies)).within(within));
    }
}

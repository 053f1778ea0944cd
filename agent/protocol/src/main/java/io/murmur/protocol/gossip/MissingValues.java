package io.murmur.protocol.gossip;

import io.murmur.protocol.state.Entry;
import java.util.List;

/**
 * The large values that an agent should store, and lacks. It is up to a second old.
 *
 * @param pending the number that are being fetched, or wait for their turn
 * @param unavailable the number that no agent has supplied in repeated attempts
 * @param unfit the number that do not fit in the host's store
 * @param examples the entries of a few unavailable or unfit values
 */
public record MissingValues(int pending, int unavailable, int unfit, List<Entry> examples) {
    public static final MissingValues NONE = new MissingValues(0, 0, 0, List.of());

    public MissingValues {
        examples = List.copyOf(examples);
    }

    public int total() {
        return pending + overdue();
    }

    /** Returns the number of values that waiting alone may not bring. */
    public int overdue() {
        return unavailable + unfit;
    }
}

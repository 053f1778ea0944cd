package io.murmur.sim.recording;

import java.util.List;

/**
 * The path of an update to the last agent that received it.
 *
 * @param update its sequence number
 * @param writtenMillis the time of the write, since the start of the run
 * @param missing the number of live agents that never received it
 */
public record SlowPath(int update, double writtenMillis, List<Hop> hops, int missing) {
    public SlowPath {
        hops = List.copyOf(hops);
    }

    /**
     * One hop of the path.
     *
     * @param atMillis time from the write until the receiver had the update
     * @param waitedMillis time since the sender had it
     * @param why a human-readable cause of the delay
     */
    public record Hop(int from, int to, double atMillis, double waitedMillis, String why) {}
}

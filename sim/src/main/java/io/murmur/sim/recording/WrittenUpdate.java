package io.murmur.sim.recording;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;

/**
 * An update that an application wrote.
 *
 * @param entry the resulting entry
 * @param number its sequence number within the run, from 1
 * @param writer the index of the agent that accepted the write
 * @param nanos the time of the write, in nanoseconds since the Unix epoch
 */
public record WrittenUpdate(Entry entry, int number, int writer, long nanos) {
    /** Returns whether an agent has this update or a newer value of its key. */
    public boolean isHeldBy(Agent agent) {
        Entry held = agent.state().get(entry.key());
        return held != null && !entry.supersedes(held);
    }

    /** Returns whether this is the same update as {@code other}, which must be from the same run. */
    public boolean is(WrittenUpdate other) {
        return number == other.number;
    }
}

package io.murmur.sim.decide;

import java.util.List;

/** Something that goes wrong while agents decide. Agents are named by their indexes. */
public sealed interface DecisionsFault {
    /** Returns when it begins and ends. */
    TimeSpan span();

    /** Agents are killed, and restart with what their disks hold. If the span has no end, they never do. */
    record Crash(TimeSpan span, List<Integer> agents) implements DecisionsFault {}

    /** Agents are killed, and restart from a copy of their disks that was taken earlier. */
    record Restore(TimeSpan span, List<Integer> agents, long copyNanos) implements DecisionsFault {}

    /** No datagram passes between these agents and the others. */
    record Partition(TimeSpan span, List<Integer> agents) implements DecisionsFault {}

    /** A share of the datagrams is lost, and the others take up to so long. */
    record Loss(TimeSpan span, double share, long latencyNanos) implements DecisionsFault {}

    /** The wall clocks of agents are ahead, or behind if the offset is negative. */
    record Clock(TimeSpan span, List<Integer> agents, long aheadNanos) implements DecisionsFault {}

    /** The authority names these agents as the voters. */
    record Replace(long atNanos, List<Integer> agents) implements DecisionsFault {
        @Override
        public TimeSpan span() {
            return new TimeSpan(atNanos, atNanos + 1);
        }
    }

    /**
     * Replaced voters restart from a copy that still has them as voters. They run apart, reject every question, and rejoin the
     * others at the end of the span.
     */
    record Fork(TimeSpan span, List<Integer> agents, long copyNanos) implements DecisionsFault {}
}

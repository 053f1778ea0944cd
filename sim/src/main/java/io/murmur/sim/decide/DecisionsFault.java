package io.murmur.sim.decide;

import io.murmur.voting.factor.FactorRule;
import java.util.List;

/** A fault injected into a {@link DecisionsRun}. Agents are identified by index. */
public sealed interface DecisionsFault {
    /** Returns when the fault is in effect. */
    TimeSpan span();

    /** Agents are killed, and restart from their disks. If the span has no end, they never restart. */
    record Crash(TimeSpan span, List<Integer> agents) implements DecisionsFault {}

    /** Agents are killed, and restart from an earlier backup of their disks. */
    record Restore(TimeSpan span, List<Integer> agents, long copyNanos) implements DecisionsFault {}

    /** No datagram passes between these agents and the others. */
    record Partition(TimeSpan span, List<Integer> agents) implements DecisionsFault {}

    /** A share of the datagrams is lost, and the rest are delayed by up to {@code latencyNanos}. */
    record Loss(TimeSpan span, double share, long latencyNanos) implements DecisionsFault {}

    /** Other work takes a share of the one core that each of these agents has. */
    record Load(TimeSpan span, List<Integer> agents, double share) implements DecisionsFault {}

    /** The wall clocks of agents are ahead, or behind if the offset is negative. */
    record Clock(TimeSpan span, List<Integer> agents, long aheadNanos) implements DecisionsFault {}

    /** The authority names these agents as the voters. With factors, it first waits for the support of those that vote already. */
    record Replace(long atNanos, List<Integer> agents, FactorRule factors) implements DecisionsFault {
        public Replace(long atNanos, List<Integer> agents) {
            this(atNanos, agents, FactorRule.NONE);
        }

        @Override
        public TimeSpan span() {
            return new TimeSpan(atNanos, atNanos + 1);
        }
    }

    /**
     * Replaced voters restart from a backup in which they are still voters. They run in a partition, reject every
     * question, and rejoin at the end of the span.
     */
    record Fork(TimeSpan span, List<Integer> agents, long copyNanos) implements DecisionsFault {}
}

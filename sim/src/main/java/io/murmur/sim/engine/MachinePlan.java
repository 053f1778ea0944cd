package io.murmur.sim.engine;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/**
 * The machines on which agents run, and the CPU time of their inputs.
 *
 * @param greetMicros agreeing on a pair key and checking a passport, at each of the two agents
 */
public record MachinePlan(
        @Key(value = "the number of consecutive agents on each machine; 0 for unlimited CPU", max = 100_000)
        int agents,

        @Key(value = "the cores of each machine", byDefault = "2", min = 1, max = 1_024)
        int cores,

        @Key("whether agents share event loops, as embedded agents of one JVM do, and so are equally late")
        boolean sharedLoops,

        @Key(
                value = "each agent's `transport.receiveBuffer`, in bytes; a datagram that does not fit is dropped",
                byDefault = "4194304")
        int receiveBuffer,

        @Key(value = "multiplies all CPU times, for slow cores or cold code", byDefault = "1", max = 1_000)
        double slowdown,

        @Key(value = "the CPU time of waking an idle agent, in µs", byDefault = "130", max = 1_000_000)
        int wakeMicros,

        @Key(value = "the CPU time of a timer, in µs", byDefault = "15", max = 1_000_000)
        int timerMicros,

        @Key(value = "the CPU time of receiving a datagram, in µs", byDefault = "30", max = 1_000_000)
        int receiveMicros,

        @Key(value = "the CPU time of sending a datagram, in µs", byDefault = "33", max = 1_000_000)
        int sendMicros,

        @Key(value = "the CPU time of verifying and applying an entry, in µs", byDefault = "160", max = 1_000_000)
        int verifyMicros,

        @Key(value = "the CPU time of a greeting at each of its agents, in µs", byDefault = "470", max = 1_000_000)
        int greetMicros) {
    /** No machines. The other components are the defaults: measured on real agents in warm JVMs. */
    public static final MachinePlan NONE = Property.defaults(MachinePlan.class);

    public MachinePlan {
        if (slowdown <= 0) {
            throw new IllegalArgumentException("machines.slowdown must be above 0");
        }
    }

    public boolean isSet() {
        return agents > 0;
    }

    /** Returns the largest shard size up to {@code wanted} that divides no machine, but at least one machine. */
    public int shardSize(int wanted) {
        return isSet() ? Math.max(1, wanted / agents) * agents : wanted;
    }
}

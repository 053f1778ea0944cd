package io.murmur.sim.engine;

/**
 * The machines on which agents run, and the CPU time of their inputs.
 *
 * @param agents the number of consecutive agents that share a machine; 0 if inputs take no time
 * @param cores the cores of each machine
 * @param sharedLoops whether agents take turns on one event loop for each core, instead of having a thread each
 * @param receiveBuffer the size of each agent's receive buffer, in bytes
 * @param slowdown the factor on all CPU times
 * @param wakeMicros waking an idle agent's thread
 * @param timerMicros handling a timer
 * @param receiveMicros receiving, decrypting and handling a datagram
 * @param sendMicros encrypting and sending a datagram
 * @param verifyMicros verifying and applying an entry
 * @param greetMicros agreeing on a pair key and checking a passport, at each of the two agents
 */
public record MachinePlan(
        int agents,
        int cores,
        boolean sharedLoops,
        int receiveBuffer,
        double slowdown,
        int wakeMicros,
        int timerMicros,
        int receiveMicros,
        int sendMicros,
        int verifyMicros,
        int greetMicros) {
    /** No machines. The other components are the defaults: measured on real agents in warm JVMs. */
    public static final MachinePlan NONE = new MachinePlan(0, 2, false, 4 << 20, 1, 130, 15, 30, 33, 160, 470);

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

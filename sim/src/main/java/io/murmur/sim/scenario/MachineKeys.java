package io.murmur.sim.scenario;

import static io.murmur.sim.engine.MachinePlan.NONE;

import io.murmur.sim.engine.MachinePlan;

/** The keys under {@code machines}. */
final class MachineKeys {
    private static final int AGENTS_MAX = 100_000;
    private static final int CORES_MAX = 1_024;
    private static final int SLOWDOWN_MAX = 1_000;
    private static final int MICROS_MAX = 1_000_000;

    static final KeyGroup<MachinePlan> MACHINES = KeyGroup.of(
            "machines",
            MachinePlan.class,
            "Machines with limited CPU, on which inputs take time and wait. Needs `timing: network`.",
            "",
            Key.integer(
                    "agents",
                    NONE.agents(),
                    0,
                    AGENTS_MAX,
                    "the number of consecutive agents on each machine; 0 for unlimited CPU"),
            Key.integer("cores", NONE.cores(), 1, CORES_MAX, "the cores of each machine"),
            Key.flag(
                    "sharedLoops",
                    NONE.sharedLoops(),
                    "whether agents share event loops, as embedded agents of one JVM do, and so are equally late"),
            Key.integer(
                    "receiveBuffer",
                    NONE.receiveBuffer(),
                    "each agent's `transport.receiveBuffer`, in bytes; a datagram that does not fit is dropped"),
            Key.decimal(
                    "slowdown", NONE.slowdown(), SLOWDOWN_MAX, "multiplies all CPU times, for slow cores or cold code"),
            micros("wakeMicros", NONE.wakeMicros(), "waking an idle agent"),
            micros("timerMicros", NONE.timerMicros(), "a timer"),
            micros("receiveMicros", NONE.receiveMicros(), "receiving a datagram"),
            micros("sendMicros", NONE.sendMicros(), "sending a datagram"),
            micros("verifyMicros", NONE.verifyMicros(), "verifying and applying an entry"),
            micros("greetMicros", NONE.greetMicros(), "a greeting at each of its agents"));

    private MachineKeys() {}

    private static Key<Integer> micros(String name, int fallback, String work) {
        return Key.integer(name, fallback, 0, MICROS_MAX, "the CPU time of " + work + ", in µs");
    }
}

package io.murmur.sidecar.os.health;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;

/** Reads the load of the agent's machine. */
public final class MachineLoad {
    private MachineLoad() {}

    /** Returns the one-minute load average per processor, so 1 means fully loaded. Negative if unavailable. */
    public static double now() {
        OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        return machine.getSystemLoadAverage() / machine.getAvailableProcessors();
    }
}

package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Temporary agent faults: suspension, slowness and full disks. Their targets are selected when
 * they start.
 */
final class TransientFaults {
    private final Swarm swarm;
    private final long intervalNanos;
    private final Map<Integer, Active> activeFaults = new HashMap<>();

    /** An active fault and its targets. */
    private record Active(Fault fault, List<Integer> agents) {}

    TransientFaults(Swarm swarm) {
        this.swarm = swarm;
        this.intervalNanos = swarm.plan().settings().gossip().intervalNanos();
    }

    /** Starts a fault on the given agents. */
    void start(Fault fault, int number, List<Integer> agents) {
        activeFaults.put(number, new Active(fault, agents));
        for (int index : agents) {
            switch (fault) {
                case Fault.Sleep _ -> swarm.pause(index, false);
                case Fault.FullDisk _ -> swarm.setDiskFull(index, true);
                default -> {}
            }
        }
    }

    /** Lets each slow agent run only one round in N, staggered by index. */
    void tick(Fault fault, int number, long round) {
        Active active = activeFaults.get(number);
        if (!(fault instanceof Fault.Slow slow) || active == null) {
            return;
        }
        for (int index : active.agents()) {
            if (swarm.suspended(index)) {
                continue; // a suspended machine does not run at all
            }
            if ((round + index) % slow.oneRoundIn() == 0) {
                swarm.resume(index, 0);
            } else if (swarm.running(index)) {
                swarm.pause(index, true);
            }
        }
    }

    /** Ends a fault. */
    void end(Fault fault, int number) {
        Active active = activeFaults.remove(number);
        for (int index : active == null ? List.<Integer>of() : active.agents()) {
            boolean sleeps = swarm.suspended(index);
            boolean others = activeFaults.values().stream()
                    .anyMatch(other -> other.fault().getClass() == fault.getClass()
                            && other.agents().contains(index));
            switch (fault) {
                case Fault.Sleep sleep
                when sleeps && !others -> swarm.resume(index, (sleep.to() - sleep.from()) * intervalNanos);
                case Fault.Slow _ when !sleeps -> swarm.resume(index, 0);
                case Fault.FullDisk _ when !others -> swarm.setDiskFull(index, false);
                default -> {}
            }
        }
    }
}

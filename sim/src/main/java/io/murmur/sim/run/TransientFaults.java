package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Faults of agents that pass: sleep, slowness, full disks and lies. The agents they hit are drawn when a fault begins. */
final class TransientFaults {
    private final Swarm swarm;
    private final long intervalNanos;
    private final Map<Integer, Hit> hits = new HashMap<>();

    /** A fault that lasts, and the agents that it hit. */
    private record Hit(Fault fault, List<Integer> agents) {}

    TransientFaults(Swarm swarm) {
        this.swarm = swarm;
        this.intervalNanos = swarm.plan().settings().gossip().intervalNanos();
    }

    /** Begins the fault with a number, which hits these agents. */
    void begin(Fault fault, int number, List<Integer> agents) {
        hits.put(number, new Hit(fault, agents));
        for (int index : agents) {
            switch (fault) {
                case Fault.Sleep _ -> swarm.halt(index, false);
                case Fault.FullDisk _ -> swarm.disk(index, true);
                case Fault.Lie _ -> swarm.lie(index, true);
                default -> {}
            }
        }
    }

    /** Lets slow agents work only in one round of several. They take turns. */
    void pass(Fault fault, int number, long round) {
        Hit hit = hits.get(number);
        if (!(fault instanceof Fault.Slow slow) || hit == null) {
            return;
        }
        for (int index : hit.agents()) {
            if (swarm.asleep(index)) {
                continue; // its machine does not work at all
            }
            if ((round + index) % slow.oneRoundIn() == 0) {
                swarm.resume(index, 0);
            } else if (swarm.running(index)) {
                swarm.halt(index, true);
            }
        }
    }

    /** Ends a fault. */
    void end(Fault fault, int number) {
        Hit hit = hits.remove(number);
        for (int index : hit == null ? List.<Integer>of() : hit.agents()) {
            boolean sleeps = swarm.asleep(index);
            boolean others = hits.values().stream()
                    .anyMatch(other -> other.fault().getClass() == fault.getClass()
                            && other.agents().contains(index));
            switch (fault) {
                case Fault.Sleep sleep
                when sleeps && !others -> swarm.resume(index, (sleep.to() - sleep.from()) * intervalNanos);
                case Fault.Slow _ when !sleeps -> swarm.resume(index, 0);
                case Fault.FullDisk _ when !others -> swarm.disk(index, false);
                case Fault.Lie _ when !others -> swarm.lie(index, false);
                default -> {}
            }
        }
    }
}

package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Temporary agent faults: suspension, pauses, slowness, other work and full disks. Their targets are selected when
 * they start.
 */
final class TransientFaults {
    private final Swarm swarm;
    private final long intervalNanos;
    private final Map<Integer, Active> activeFaults = new HashMap<>();

    /** An active fault and its targets. */
    private record Active(Fault fault, Set<Integer> agents) {}

    TransientFaults(Swarm swarm) {
        this.swarm = swarm;
        this.intervalNanos = swarm.plan().settings().gossip().intervalNanos();
    }

    /** Starts a fault on the given agents. */
    void start(Fault fault, int number, List<Integer> agents) {
        activeFaults.put(number, new Active(fault, new LinkedHashSet<>(agents)));
        for (int index : agents) {
            switch (fault) {
                case Fault.Sleep _ -> swarm.pause(index, false);
                case Fault.Pause _ -> swarm.pause(index, true);
                case Fault.FullDisk _ -> swarm.setDiskFull(index, true);
                default -> {}
            }
        }
        if (fault instanceof Fault.Load) {
            applyLoads();
        }
    }

    /** Gives each machine the heaviest of its loads. */
    private void applyLoads() {
        activeFaults.values().stream()
                .filter(active -> active.fault() instanceof Fault.Load)
                .sorted(Comparator.comparingDouble(TransientFaults::share))
                .forEach(load -> load.agents().forEach(index -> swarm.takeCores(index, share(load))));
    }

    private static double share(Active load) {
        return ((Fault.Load) load.fault()).share();
    }

    private boolean isUnder(Class<? extends Fault> kind, int index) {
        return activeFaults.values().stream()
                .anyMatch(active ->
                        kind.isInstance(active.fault()) && active.agents().contains(index));
    }

    /** Lets each slow agent run only one round in N, staggered by index. */
    void tick(Fault fault, int number, long round) {
        Active active = activeFaults.get(number);
        if (!(fault instanceof Fault.Slow slow) || active == null) {
            return;
        }
        for (int index : active.agents()) {
            if (swarm.suspended(index) || isUnder(Fault.Pause.class, index)) {
                continue; // it does not run at all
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
        for (int index : active == null ? Set.<Integer>of() : active.agents()) {
            boolean sleeps = swarm.suspended(index);
            boolean others = isUnder(fault.getClass(), index);
            switch (fault) {
                case Fault.Sleep sleep
                when sleeps && !others -> swarm.resume(index, (sleep.to() - sleep.from()) * intervalNanos);
                case Fault.Slow _, Fault.Pause _
                when !sleeps && !isUnder(Fault.Pause.class, index) -> swarm.resume(index, 0);
                case Fault.Load _ -> swarm.takeCores(index, 0);
                case Fault.FullDisk _ when !others -> swarm.setDiskFull(index, false);
                default -> {}
            }
        }
        if (fault instanceof Fault.Load) {
            applyLoads();
        }
    }
}

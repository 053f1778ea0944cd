package io.murmur.sim.load;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.LoadCounters;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Samples the load of a swarm on machines once a simulated second. */
public final class LoadRecorder {
    private static final long SECOND = 1_000_000_000L;
    private static final double MILLI = 1e6;

    private final Swarm swarm;
    private final List<LoadSample> samples = new ArrayList<>();
    private long sinceNanos;
    private long sent;

    public LoadRecorder(Swarm swarm) {
        this.swarm = swarm;
        sinceNanos = swarm.nowNanos();
        sent = swarm.counters().sent();
        var _ = swarm.takeLoad(); // that of an earlier scenario
    }

    /** Takes a sample if one is due. Call after each round. */
    public void onRound() {
        MachinePlan machines = swarm.plan().machines();
        long elapsed = swarm.nowNanos() - sinceNanos;
        if (!machines.isSet() || elapsed < SECOND) {
            return;
        }
        int running = 0;
        int leaderless = 0;
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null && swarm.running(index)) {
                running++;
                leaderless += agent.extension() instanceof Hierarchy tree && isLeaderless(tree.view()) ? 1 : 0;
            }
        }
        LoadCounters load = swarm.takeLoad();
        long total = swarm.counters().sent();
        double cores = (double) Math.ceilDiv(swarm.capacity(), machines.agents()) * machines.cores();
        samples.add(new LoadSample(
                samples.size() + 1,
                (double) (total - sent) * SECOND / elapsed / Math.max(1, running),
                Math.min(1, load.busyNanos() / cores / elapsed),
                load.dropped(),
                load.lagNanosMean() / MILLI,
                load.lagNanosMax() / MILLI,
                leaderless));
        sinceNanos = swarm.nowNanos();
        sent = total;
    }

    private static boolean isLeaderless(TreeView view) {
        return view.memberships().isEmpty() || view.cutOff();
    }

    /** Returns a violation for the busiest second, if it exceeds a limit on datagrams per agent. 0 is no limit. */
    public List<Violation> violations(int datagramsMax) {
        return samples.stream()
                .filter(sample -> datagramsMax > 0 && sample.datagramsPerAgent() > datagramsMax)
                .max(Comparator.comparingDouble(LoadSample::datagramsPerAgent))
                .map(peak -> String.format(
                        Locale.ROOT,
                        "the mean agent sent %.1f datagrams in second %d, more than %d",
                        peak.datagramsPerAgent(),
                        peak.second(),
                        datagramsMax))
                .map(what -> new Violation("datagramsPerSecondMax", swarm.rounds(), what))
                .stream()
                .toList();
    }

    /** Returns the samples so far; none unless the agents run on machines. */
    public List<LoadSample> samples() {
        return List.copyOf(samples);
    }
}

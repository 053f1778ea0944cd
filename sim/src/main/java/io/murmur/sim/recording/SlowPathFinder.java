package io.murmur.sim.recording;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds the slowest update paths and the causes of their delays. */
final class SlowPathFinder {
    private static final int PATHS_MAX = 3;

    private final Scenario scenario;
    private final Swarm swarm;
    private final LifecycleTracker lifecycles;
    private final long startNanos;
    private final long intervalNanos;

    SlowPathFinder(Scenario scenario, Swarm swarm, LifecycleTracker lifecycles, long startNanos) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.lifecycles = lifecycles;
        this.startNanos = startNanos;
        intervalNanos = swarm.plan().settings().gossip().intervalNanos();
    }

    /** Returns the paths of the slowest updates. */
    List<SlowPath> of(List<SpreadTree> updates) {
        return updates.stream()
                .sorted(Comparator.comparingLong(this::slowness).reversed())
                .limit(PATHS_MAX)
                .map(this::path)
                .toList();
    }

    private long slowness(SpreadTree tree) {
        int last = last(tree);
        return missing(tree) > 0 ? Long.MAX_VALUE : last < 0 ? 0 : tree.nanos(last);
    }

    /** Returns the last agent to receive the update, ignoring agents that started after the write. */
    private int last(SpreadTree tree) {
        return tree.last(agent -> lifecycles.started(agent) <= tree.update().nanos());
    }

    private int missing(SpreadTree tree) {
        int missing = 0;
        for (int agent = 0; agent < tree.places(); agent++) {
            missing += swarm.running(agent) && !tree.has(agent) ? 1 : 0;
        }
        return missing;
    }

    private SlowPath path(SpreadTree tree) {
        List<SlowPath.Hop> hops = new ArrayList<>();
        int to = last(tree);
        while (to >= 0 && tree.source(to) != 0) {
            int from = index(tree.source(to));
            // an agent that lost its state may appear to have sent the update before receiving it
            if (from < 0 || !tree.has(from) || tree.nanos(from) > tree.nanos(to) || hops.size() == tree.places()) {
                break;
            }
            hops.addFirst(hop(tree, from, to));
            to = from;
        }
        return new SlowPath(
                tree.update().number(), Durations.millis(tree.update().nanos() - startNanos), hops, missing(tree));
    }

    private int index(long id) {
        for (int agent = 0; agent < swarm.capacity(); agent++) {
            if (swarm.population().id(agent) == id) {
                return agent;
            }
        }
        return -1;
    }

    private SlowPath.Hop hop(SpreadTree tree, int from, int to) {
        long had = tree.nanos(from);
        long got = tree.nanos(to);
        return new SlowPath.Hop(from, to, Durations.millis(got), Durations.millis(got - had), why(tree, from, to));
    }

    /** Describes what delayed an update between two agents. Observed causes come before inferred ones. */
    private String why(SpreadTree tree, int from, int to) {
        List<String> why = new ArrayList<>();
        long written = tree.update().nanos();
        long had = written + tree.nanos(from);
        long got = written + tree.nanos(to);
        if (got - had <= intervalNanos) {
            return "none: sent within one round";
        }
        if (lifecycles.started(to) > had) {
            why.add(String.format(
                    Locale.ROOT,
                    "agent %,d was down until %,.0f ms",
                    to,
                    Durations.millis(Math.max(0, lifecycles.started(to) - written))));
        }
        for (Fault fault : scenario.faults()) {
            if (fault.disruptsDelivery() && round(had) < fault.to() && round(got) >= fault.from()) {
                String kind = fault.getClass().getSimpleName().toLowerCase(Locale.ROOT);
                why.add(String.format(Locale.ROOT, "%s from round %,d to %,d", kind, fault.from(), fault.to()));
            }
        }
        if (tree.lost(to) > 0) {
            why.add(String.format(
                    Locale.ROOT,
                    "the network lost %,d %s to agent %,d from agents that had the update",
                    tree.lost(to),
                    tree.lost(to) == 1 ? "datagram" : "datagrams",
                    to));
        }
        int served = tree.servedBy(tree.source(to), tree.nanos(to));
        if (served > 0) {
            why.add(String.format(
                    Locale.ROOT, "agent %,d sent it to %,d %s first", from, served, served == 1 ? "peer" : "peers"));
        }
        if (why.isEmpty()) {
            why.add("no exchange with an agent that had the update");
        }
        return String.join("; ", why);
    }

    private long round(long nanos) {
        return (nanos - Swarm.EPOCH_NANOS) / intervalNanos;
    }
}

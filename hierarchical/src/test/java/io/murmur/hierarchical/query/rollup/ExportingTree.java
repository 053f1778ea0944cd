package io.murmur.hierarchical.query.rollup;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.testing.Swarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A tree whose agents count and flush in turns, and a backend that computes increases as Prometheus does. */
final class ExportingTree {
    /** What each agent counts in an interval. */
    static final long COUNT = 1_000;

    private static final int TURNS = 10;

    final GrownTree tree;
    final Swarm swarm;

    /** The agents with a trouble, and those that never flush. */
    final Set<Integer> troubled = new HashSet<>();

    final Set<Integer> disabled = new HashSet<>();

    /** The last export of each agent that exports. */
    final Map<Integer, Figures> exports = new TreeMap<>();

    final Set<Integer> everExported = new HashSet<>();

    /** The increase in each interval. */
    final List<Long> increases = new ArrayList<>();

    long counted;
    boolean receiverDown;

    private final RollupLevel by;
    /** What each exporter has added to its totals since the receiver last saw them. */
    private final Map<Integer, Long> unseen = new HashMap<>();

    private final Map<Integer, Integer> samples = new HashMap<>();

    ExportingTree(int size, int groupMax, RollupLevel by, long seed) {
        this.tree = new GrownTree(size, groupMax, seed).settle();
        this.swarm = tree.swarm;
        this.by = by;
    }

    /** Runs for some intervals of 5 s. */
    void run(int intervals, boolean counting) {
        for (int interval = 0; interval < intervals; interval++) {
            increases.add(0L);
            for (int turn = 0; turn < TURNS; turn++) {
                for (int agent = turn; agent < swarm.size(); agent += TURNS) {
                    flush(agent, counting, false);
                }
                swarm.run(Swarm.SECOND / 2);
            }
            swarm.history().clear();
        }
    }

    void flush(int agent, boolean counting, boolean last) {
        exports.remove(agent);
        if (!swarm.runs(agent) || disabled.contains(agent)) {
            samples.remove(agent);
            return;
        }
        Figures own = new Figures();
        if (counting) {
            own.counts().put("requests", COUNT);
            counted += COUNT;
        }
        own.levels().put("agents", 1L);
        own.peaks().put("heap" + Figures.SUBJECT + agent, (long) agent);
        swarm.act(agent, _ -> {
            Figures export =
                    tree.hierarchy(agent).rollup().flush(swarm.nowNanos(), by, own, troubled.contains(agent), last);
            if (export == null) {
                samples.remove(agent);
                return;
            }
            exports.put(agent, export);
            everExported.add(agent);
            tree.hierarchy(agent).rollup().settle(swarm.nowNanos(), !receiverDown);
            long increase = unseen.merge(agent, export.counts().getOrDefault("requests", 0L), Long::sum);
            if (receiverDown) {
                return;
            }
            unseen.remove(agent);
            if (samples.merge(agent, 1, Integer::sum) > 2) { // the first two may be scraped as one
                increases.add(increases.removeLast() + increase);
            }
        });
    }

    /** Stops counting, and returns the total once late counts have arrived. */
    long drain() {
        return drainAfterOutage(0);
    }

    long drainAfterOutage(int outageIntervals) {
        // a backlog shrinks by a quarter of an interval's counts in each interval
        int limit = 40 + 4 * outageIntervals;
        for (int interval = 0; interval < limit && (interval < 6 || total() < counted); interval++) {
            run(1, false);
        }
        return total();
    }

    private long total() {
        return increases.stream().mapToLong(Long::longValue).sum();
    }

    long covered() {
        return exports.values().stream()
                .mapToLong(export -> export.levels().getOrDefault("agents", 0L))
                .sum();
    }

    /** Returns the running agents that lead a group or more. */
    Set<Integer> leaders(int levels) {
        return new HashSet<>(
                tree.agents(agent -> tree.hierarchy(agent).led(swarm.nowNanos()).size() >= levels));
    }
}

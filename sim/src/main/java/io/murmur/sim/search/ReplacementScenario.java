package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Draws a small swarm with large values, whose agents are replaced, leave or restart while the values spread. */
final class ReplacementScenario {
    /** Long enough for late replacements, a whole drain, and the transfer of all values at the lowest rate. */
    private static final int TAIL_ROUNDS = 1_500;

    /** A low limit for eager fetches, because values above the default one would make a run slow. */
    static final int EAGER_BYTES = 32_768;

    /** By then late replacements are over, and the swarm has noticed every absence. */
    private static final int FORGET_AFTER_ROUNDS = 600;

    private static final List<Object> CONCEALING = List.of("crash", "loss", "partition");

    private final Draws draws;
    private final Map<String, Object> settings = keys();
    private final FaultList faults = new FaultList();
    private final boolean tree;
    private final int agents;

    /** The first and the last round with writes. */
    private final int start;

    private int written;

    private ReplacementScenario(long seed, Space space) {
        draws = new Draws(seed ^ 0xB17E5);
        tree = space.tree() == null ? draws.chance(0.4) : space.tree();
        int most = Math.clamp(tree ? 16 : DataScenario.AGENTS_MAX, space.agentsMin(), space.agentsMax());
        agents = space.agentsMin() + draws.below(most - space.agentsMin() + 1);
        start = tree ? 150 : 30;
    }

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        return new ReplacementScenario(seed, space).draw(seed);
    }

    private Map<String, Object> draw(long seed) {
        if (tree) {
            settings.put("groupMax", 8);
        }
        settings.put("pairKeys", draws.chance(0.25));
        Map<String, Object> workload = workload();
        faults();
        int millis = draws.oneOf(2, 2, 10, 40);
        Map<String, Object> network =
                keys("latency", keys("kind", "uniform", "leastMillis", millis, "mostMillis", millis + 2));
        network.put("bandwidth", draws.oneOf(0, 1_250_000, 1_250_000, 250_000));
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", "seeds", "fanout", 0, "timing", "network", "network", network));
        root.putAll(keys("roundsMax", end() + TAIL_ROUNDS + END_ROUNDS, "settings", settings, "workload", workload));
        root.put("faults", faults.list());
        root.put("expectations", keys("heldByAllLive", false, "dataIsSafe", true, "healthyWithinRounds", TAIL_ROUNDS));
        return root;
    }

    /** A burst has more values than an agent fetches at once. */
    private Map<String, Object> workload() {
        boolean bursts = draws.chance(0.6);
        int perRound = bursts ? draws.oneOf(20, 40) : 1;
        int rounds = bursts ? draws.oneOf(1, 2) : draws.oneOf(10, 30, 60);
        int pause = bursts ? draws.oneOf(0, 30) : draws.oneOf(0, 2);
        written = start + (rounds - 1) * (1 + pause);
        int keys = draws.oneOf(0, 0, 1, 5, 25);
        int least = draws.oneOf(8_000, 17_000, 17_000);
        int most = draws.oneOf(20_000, 60_000, 60_000);
        Map<String, Object> workload = keys("from", start, "to", written, "perRound", perRound, "pauseRounds", pause);
        workload.putAll(keys("valueBytes", least, "valueBytesMax", most, "keys", keys));
        workload.put("deletes", draws.oneOf(0, 0, 20) / 100.0);
        if (draws.chance(0.15)) {
            workload.putAll(keys("ending", 0.3, "ttlMillis", draws.oneOf(2_000, 20_000)));
        }
        settings.put("eagerBytesMax", draws.oneOf(0, EAGER_BYTES));
        stores((keys == 0 ? perRound * rounds : keys) * most);
        return workload;
    }

    /** @param bytes at least what the live values take */
    private void stores(int bytes) {
        if (draws.chance(0.5)) {
            settings.put(
                    "storeByAgent",
                    IntStream.range(0, draws.oneOf(1, 2, 3))
                            .mapToObj(index -> bytes / 4 * draws.oneOf(index == 0 ? 5 : 1, 2, 5, 8) + 60_000)
                            .toList());
        }
    }

    private void faults() {
        boolean replaces = draws.chance(0.7);
        if (replaces) {
            int from = round();
            int count = agents * draws.oneOf(1, 1, 2);
            faults.during(
                    "replace",
                    from,
                    from + count * draws.oneOf(1, 1, 10, 30),
                    "count",
                    count,
                    "atOnce",
                    draws.oneOf(1, 1, 2));
        }
        if (!replaces || draws.chance(0.2)) {
            faults.at("leave", round(), "count", Math.min(agents - 2, draws.oneOf(1, 2)));
        }
        if (draws.chance(replaces ? 0.2 : 0.6)) {
            int from = round();
            faults.at("crash", from, "count", draws.oneOf(1, 1, agents / 2));
            faults.at(
                    "restart",
                    from + draws.oneOf(1, 20, 100),
                    "kept",
                    true,
                    "valuesLost",
                    draws.oneOf(0, 30, 100) / 100.0);
        }
        if (draws.chance(0.3)) {
            int from = round() - draws.oneOf(0, 5);
            faults.during(
                    draws.oneOf(List.of("loss", "partition")),
                    from,
                    from + draws.oneOf(10, 50, 100),
                    "share",
                    draws.oneOf(20, 40) / 100.0);
        }
        // a group stays lost if another fault conceals that its members have left
        if (tree && faults.list().stream().anyMatch(fault -> CONCEALING.contains(fault.get("kind")))) {
            faults.at("forget", end() + FORGET_AFTER_ROUNDS);
        }
    }

    /** Returns a round during the writes, right after them, or when they have spread. */
    private int round() {
        return draws.oneOf(start + 1 + draws.below(written - start + 1), written + 1, written + 1, written + 50);
    }

    private int end() {
        return Math.max(written, faults.end());
    }
}

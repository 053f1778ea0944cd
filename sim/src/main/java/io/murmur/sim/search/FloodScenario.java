package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;
import static io.murmur.sim.search.RandomScenario.FORM_ROUNDS;
import static io.murmur.sim.search.RandomScenario.GROUP_DEFAULT;
import static io.murmur.sim.search.RandomScenario.TAIL_ROUNDS;

import java.util.List;
import java.util.Map;

/** Draws a small swarm with too little CPU for its noisy applications. Half of these swarms have a fault too. */
final class FloodScenario {
    static final int AGENTS_MAX = 20;

    private static final List<String> KINDS = List.of("restart", "partition", "pause", "loss", "load", "lie");

    private FloodScenario() {}

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        Draws draws = new Draws(seed ^ 0xF100D);
        boolean tree = draws.chance(0.75);
        int agents = draws.size(space.agentsMin(), Math.clamp(AGENTS_MAX, space.agentsMin(), space.agentsMax()));
        int groupMax = tree ? draws.oneOf(8, GROUP_DEFAULT) : GROUP_DEFAULT;
        int from = agents > groupMax ? FORM_ROUNDS : 10;
        int to = from + draws.oneOf(25, 75);
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", agents > groupMax ? "seeds" : "resting", "fanout", 0, "timing", "network"));
        root.put("settings", keys("groupMax", tree ? groupMax : 0, "pairKeys", true));
        root.put("network", keys("latency", keys("kind", "uniform", "leastMillis", 1, "mostMillis", 3)));
        root.put("machines", keys("agents", draws.oneOf(1, 4, 8), "cores", draws.oneOf(1, 2)));
        Map<String, Object> flood = keys("agents", draws.size(1, agents), "from", from, "to", to);
        flood.put("valueBytes", draws.oneOf(40, 40, 700));
        FaultList faults = new FaultList();
        if (draws.chance(0.5)) {
            int start = from + draws.below(to - from);
            fault(faults, draws.oneOf(KINDS), start, start + draws.oneOf(10, 70));
        }
        root.putAll(keys("flood", flood, "workload", keys("perRound", 0), "faults", faults.list()));
        root.put("roundsMax", Math.max(to, faults.end()) + TAIL_ROUNDS + END_ROUNDS);
        root.put("expectations", keys("healthyWithinRounds", TAIL_ROUNDS));
        return root;
    }

    private static void fault(FaultList faults, String kind, int from, int to) {
        switch (kind) {
            case "restart" -> {
                faults.at("crash", from, "count", 1);
                faults.at(kind, to, "kept", true);
            }
            case "lie" -> faults.during(kind, from, to, "count", 1, "behaviour", "hiding");
            default -> faults.during(kind, from, to, "share", 0.33);
        }
    }
}

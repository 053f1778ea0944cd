package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.FORM_ROUNDS;

import java.util.Map;

/** Draws a small swarm that writes expiring values of all sizes over a lossy network, and loses writers meanwhile. */
final class LeaseScenario {
    private static final int GROUP_MAX = 8;
    private static final int END_ROUNDS = 900;

    private LeaseScenario() {}

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        Draws draws = new Draws(seed ^ 0x1EA5E);
        boolean tree = space.tree() == null ? draws.chance(0.3) : space.tree();
        int most = tree ? 2 * GROUP_MAX : DataScenario.AGENTS_MAX;
        int agents = draws.size(space.agentsMin(), Math.clamp(most, space.agentsMin(), space.agentsMax()));
        int start = tree ? FORM_ROUNDS : 30;
        int end = start + draws.oneOf(3, 6);

        Map<String, Object> workload = keys("from", start, "to", end, "perRound", draws.oneOf(10, 30, 30));
        workload.putAll(keys("keys", draws.oneOf(0, 0, 10), "ending", draws.oneOf(50, 100) / 100.0));
        workload.putAll(keys("ttlMillis", draws.oneOf(2_000, 20_000)));
        workload.putAll(keys("valueBytes", 56, "valueBytesMax", draws.oneOf(1_000, 1_000, 2_500, 16_384)));

        FaultList faults = new FaultList();
        faults.during("loss", start, end + 10, "share", draws.oneOf(20, 30) / 100.0);
        faults.at("crash", end + 1, "count", Math.max(1, tree ? agents / 4 : agents - draws.oneOf(1, 1, 2)));

        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", "seeds", "fanout", 0, "timing", "network", "roundsMax", end + END_ROUNDS));
        root.putAll(keys("settings", keys("groupMax", tree ? GROUP_MAX : 0), "workload", workload));
        root.putAll(keys("faults", faults.list(), "expectations", keys("heldByAllLive", false, "dataIsSafe", true)));
        return root;
    }
}

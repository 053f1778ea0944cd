package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;
import static io.murmur.sim.search.RandomScenario.TAIL_ROUNDS;

import java.util.Map;

/** Draws a tree of full-size groups that stops at once, and returns in batches at new addresses. */
final class PowerCutScenario {
    /** Enough for two groups. */
    static final int AGENTS_MIN = 140;

    private static final int CUT_ROUND = 20;

    private PowerCutScenario() {}

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        Draws draws = new Draws(seed ^ 0xC07);
        int agents = draws.size(Math.max(AGENTS_MIN, space.agentsMin()), space.agentsMax());
        FaultList faults = new FaultList();
        faults.at("crash", CUT_ROUND, "share", 1);
        int batches = draws.oneOf(1, 3, 10);
        int every = draws.oneOf(2, 10, 30);
        for (int batch = 1; batch <= batches; batch++) {
            int count = Math.ceilDiv(agents, batches);
            faults.at("restart", CUT_ROUND + batch * every, "kept", true, "moved", true, "count", count);
        }
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", "hierarchical");
        root.putAll(keys("bootstrap", "resting", "fanout", 0, "timing", draws.chance(0.5) ? "network" : "lockstep"));
        root.putAll(keys("settings", keys("pairKeys", draws.chance(0.5)), "workload", keys("to", 4)));
        root.putAll(keys("faults", faults.list(), "roundsMax", faults.end() + TAIL_ROUNDS + END_ROUNDS));
        root.put("expectations", keys("healthyWithinRounds", TAIL_ROUNDS, "writesSurvive", true, "dataIsSafe", true));
        return root;
    }
}

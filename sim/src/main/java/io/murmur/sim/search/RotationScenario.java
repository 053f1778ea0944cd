package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.FORM_ROUNDS;
import static io.murmur.sim.search.RandomScenario.GROUP_DEFAULT;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Draws a small swarm whose key is rotated amid faults, often at two agents at once. When the swarm has recovered, one
 * more rotation must finish, leave all agents with one key, and cut off none.
 */
final class RotationScenario {
    static final int AGENTS_MAX = 30;

    /** Covers a step's timeout, and the two minutes for which an agent refuses a key that a delivery has replaced. */
    private static final int TAIL_ROUNDS = 1_200;

    private static final int END_ROUNDS = 700;

    private RotationScenario() {}

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        Draws draws = new Draws(seed ^ 0x4E75);
        boolean tree = draws.chance(0.6);
        int agents = draws.size(space.agentsMin(), Math.clamp(AGENTS_MAX, space.agentsMin(), space.agentsMax()));
        int groupMax = tree ? draws.oneOf(8, 8, GROUP_DEFAULT) : GROUP_DEFAULT;
        int start = agents > groupMax ? FORM_ROUNDS : 10;
        int span = draws.oneOf(20, 100, 200);
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", agents > groupMax ? "seeds" : "resting", "fanout", 0));
        root.put("timing", draws.chance(0.25) ? "network" : "lockstep");
        root.put("settings", keys("groupMax", tree ? groupMax : 0, "pairKeys", draws.chance(0.5)));
        // a liar can delay a rotation until it is revoked, and revocations are not simulated
        RandomFaults.Shape shape = new RandomFaults.Shape(
                agents, tree, List.of(), false, false, false, false, false, false, draws.chance(0.1));
        RandomFaults faults = Stream.generate(() -> new RandomFaults(draws, shape, start, span))
                .filter(drawn -> !drawn.staysApart())
                .findFirst()
                .orElseThrow();
        List<Integer> rounds = Stream.generate(() -> start + draws.below(span))
                .limit(draws.oneOf(1, 2, 3))
                .flatMap(round -> draws.chance(0.5) ? Stream.of(round, round + draws.below(3)) : Stream.of(round))
                .sorted()
                .toList();
        int last = Math.max(faults.end(), rounds.getLast()) + TAIL_ROUNDS;
        root.put("faults", faults.list());
        root.put("workload", keys("from", start, "to", start + 20, "perRound", 1));
        root.put(
                "operations",
                List.of(
                        keys("kind", "rotate", "at", rounds),
                        keys("kind", "rotate", "at", last, "expect", keys("exact", true))));
        root.put("roundsMax", last + END_ROUNDS);
        root.put(
                "expectations",
                keys("heldByAllLive", false, "dataIsSafe", true, "healthyWithinRounds", last - faults.end()));
        return root;
    }
}

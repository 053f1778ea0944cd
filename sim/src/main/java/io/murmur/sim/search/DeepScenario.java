package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;
import static io.murmur.sim.search.RandomScenario.OMITTED_ROUNDS;
import static io.murmur.sim.search.RandomScenario.TAIL_ROUNDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Draws a tree of three or four levels, which is questioned while it recovers. Its groups are tiny, so that a few dozen
 * agents split, merge and move units as only a million would with the default size.
 */
final class DeepScenario {
    static final int AGENTS_MIN = 20;
    static final int AGENTS_MAX = 60;

    private static final int FORM_ROUNDS = 200;

    /** How long questions go on after the last fault. Units are given up after 15 s, and then unite. */
    private static final int RECOVERY_ROUNDS = 150;

    /** By then the swarm has noticed every absence. */
    private static final int FORGET_AFTER_ROUNDS = 400;

    private static final List<String> KINDS =
            List.of("agents", "leaders", "leaders", "group", "leave", "join", "partition", "loss", "pause", "powerCut");

    private final Draws draws;
    private final FaultList faults = new FaultList();
    private final int agents;

    /** Whether agents stop. They return all together, or are forgotten. */
    private boolean stops;

    private boolean joins;

    private DeepScenario(long seed, Space space) {
        draws = new Draws(seed ^ 0xDEE9);
        int least = Math.clamp(AGENTS_MIN, space.agentsMin(), space.agentsMax());
        agents = draws.size(least, Math.clamp(AGENTS_MAX, least, space.agentsMax()));
    }

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        return new DeepScenario(seed, space).draw(seed);
    }

    private Map<String, Object> draw(long seed) {
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", "hierarchical");
        root.putAll(keys("bootstrap", "seeds", "fanout", 0, "timing", draws.chance(0.3) ? "network" : "lockstep"));
        root.put("settings", keys("groupMax", draws.oneOf(4, 4, 4, 5, 6), "pairKeys", draws.chance(0.3)));
        root.put("facts", keys("readings", 1));
        root.put("workload", keys("from", FORM_ROUNDS - 20, "perRound", 1));
        for (int left = draws.oneOf(1, 1, 2, 3); left > 0; left--) {
            int from = FORM_ROUNDS + draws.below(60);
            fault(draws.oneOf(KINDS), from, from + draws.oneOf(3, 10, 30, 60, 100));
        }
        root.put("operations", questions());
        if (stops) {
            faults.at("forget", faults.end() + FORGET_AFTER_ROUNDS);
        }
        root.putAll(keys("faults", faults.list(), "roundsMax", faults.end() + TAIL_ROUNDS + END_ROUNDS));
        Map<String, Object> expectations = keys("heldByAllLive", false, "dataIsSafe", true);
        expectations.putAll(keys("healthyWithinRounds", TAIL_ROUNDS, "omittedRoundsMax", OMITTED_ROUNDS));
        root.put("expectations", expectations);
        return root;
    }

    private void fault(String kind, int from, int to) {
        double share = draws.oneOf(10, 20, 33, 50) / 100.0;
        switch (kind) {
            case "agents", "leaders" -> crash(from, to, "of", kind, "share", share);
            case "group" -> crash(from, to, "of", kind);
            case "powerCut" -> {
                faults.at("crash", from, "share", 1);
                faults.at("restart", to, "kept", true);
            }
            case "leave" -> {
                faults.at(kind, from, "share", draws.oneOf(20, 50, 70) / 100.0);
                stops = true;
            }
            case "join" -> {
                faults.during(kind, from, from + Math.max(1, (int) (share * agents)));
                joins = true;
            }
            case "partition" -> faults.during(kind, from, to, "share", share, "oneWay", draws.chance(0.3));
            default -> faults.during(kind, from, to, "share", share);
        }
    }

    private void crash(int from, int to, Object... victims) {
        faults.at("crash", from, victims);
        if (draws.chance(0.5)) {
            faults.at("restart", to, "kept", true);
        } else {
            stops = true;
        }
    }

    /** A wrong answer may last for only a second or two, so each question is asked about that often. */
    private List<Map<String, Object>> questions() {
        List<Map<String, Object>> questions = new ArrayList<>();
        for (String kind : List.of("members", "count", "aggregate")) {
            List<Integer> rounds = IntStream.iterate(
                            FORM_ROUNDS,
                            round -> round < faults.end() + RECOVERY_ROUNDS,
                            round -> round + 4 + draws.below(8))
                    .boxed()
                    .toList();
            questions.add(keys("kind", kind, "at", rounds));
        }
        if (draws.chance(0.3)) {
            Map<String, Object> rollup = keys("kind", "rollup", "at", FORM_ROUNDS, "every", 10);
            rollup.putAll(keys(
                    "rounds",
                    faults.end() + RECOVERY_ROUNDS - FORM_ROUNDS,
                    "by",
                    draws.oneOf(List.of("group", "unit"))));
            questions.add(rollup);
        }
        if (!joins && draws.chance(0.2)) {
            questions.add(
                    keys("kind", "census", "at", faults.end() + draws.below(RECOVERY_ROUNDS), "openMillis", 10_000));
        }
        return questions;
    }
}

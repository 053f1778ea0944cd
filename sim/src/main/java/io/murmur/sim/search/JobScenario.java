package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;
import static io.murmur.sim.search.RandomScenario.FORM_ROUNDS;
import static io.murmur.sim.search.RandomScenario.GROUP_DEFAULT;
import static io.murmur.sim.search.RandomScenario.OMITTED_ROUNDS;

import io.murmur.sim.engine.JobPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Draws a small swarm beside which jobs come and go. Half of these swarms have faults too. */
final class JobScenario {
    static final int AGENTS_MAX = 24;

    private static final int JOBS_MAX = 60;
    private static final int TAIL_ROUNDS = JobPlan.FORGET_ROUNDS;
    /** By then the swarm has noticed every absence. */
    private static final int FORGET_AFTER_ROUNDS = 400;

    /** Such a job returns from the longest partition, after which its counter has been folded. */
    private static final int OUTLASTING_ROUNDS = 600;

    private static final int CHURN_ROUNDS = 500;
    private static final int SMALL_ENTRIES = 60;
    private static final List<String> KINDS =
            List.of("crash", "restart", "powerCut", "leave", "join", "partition", "partition", "loss", "pause");

    private final Draws draws;
    private final FaultList faults = new FaultList();
    private final boolean tree;
    private final int agents;
    private final int groupMax;
    private final int start;
    /** Whether the jobs are too small for the tombstones, which are old enough to be collected when they start. */
    private final boolean small;
    /** Whether lasting agents stop for good, and are forgotten. */
    private boolean stops;

    private JobScenario(long seed, Space space) {
        draws = new Draws(seed ^ 0x10B5);
        tree = draws.chance(0.75);
        agents = draws.size(space.agentsMin(), Math.clamp(AGENTS_MAX, space.agentsMin(), space.agentsMax()));
        groupMax = tree ? draws.oneOf(8, 8, 16, GROUP_DEFAULT) : GROUP_DEFAULT;
        start = agents > groupMax ? FORM_ROUNDS : 10;
        small = draws.chance(0.2);
    }

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        return new JobScenario(seed, space).draw(seed);
    }

    private Map<String, Object> draw(long seed) {
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", agents > groupMax ? "seeds" : "resting", "fanout", 0));
        boolean timed = draws.chance(0.5);
        root.put("timing", timed ? "network" : "lockstep");
        root.put("settings", keys("groupMax", tree ? groupMax : 0, "pairKeys", draws.chance(0.5)));
        Map<String, Object> jobs = keys();
        int ended = jobs(jobs, start + (small ? CHURN_ROUNDS : 0));
        jobs.put("clockSeconds", draws.oneOf(0, 0, 0, 0, 0, -600, -30, 8, 30, 600));
        jobs.putAll(keys("entries", small ? SMALL_ENTRIES : 0, "bandwidth", timed ? draws.oneOf(0, 0, 125_000) : 0));
        for (int left = draws.oneOf(0, 0, 0, 1, 1, 2); left > 0; left--) {
            int from = start + draws.below(ended - start + 50);
            fault(draws.oneOf(KINDS), from, from + draws.oneOf(3, 30, 100, 400));
        }
        if (stops) {
            faults.at("forget", faults.end() + FORGET_AFTER_ROUNDS);
        }
        int calm = Math.max(ended, faults.end());
        root.putAll(keys("jobs", jobs, "faults", faults.list(), "roundsMax", calm + TAIL_ROUNDS + END_ROUNDS));
        Map<String, Object> workload = keys("from", start, "to", ended - 1, "keys", 20, "deletes", 0.2);
        workload.putAll(keys("pauseRounds", small ? 1 : 9, "churn", small ? 0.7 : 0.0));
        workload.putAll(draws.chance(0.5) ? keys("ending", 0.3, "ttlMillis", 300_000) : keys());
        root.put("workload", workload);
        root.put("operations", questions(ended, calm + TAIL_ROUNDS));
        Map<String, Object> expectations = keys("heldByAllLive", false, "dataIsSafe", true);
        expectations.putAll(keys("healthyWithinRounds", TAIL_ROUNDS, "omittedRoundsMax", OMITTED_ROUNDS));
        root.put("expectations", expectations);
        return root;
    }

    /** Fills the section, and returns the first round after the last job has ended. */
    private int jobs(Map<String, Object> jobs, int from) {
        int rounds = draws.oneOf(1, 20, 100, 400);
        int to = from + rounds - 1;
        boolean adds = draws.chance(0.3);
        int lifetime = adds && draws.chance(0.3) ? OUTLASTING_ROUNDS : draws.oneOf(1, 10, 50, 150);
        int longest = Math.min(OUTLASTING_ROUNDS, lifetime * draws.oneOf(1, 1, 2));
        jobs.putAll(keys("perRound", (double) draws.size(3, JOBS_MAX) / rounds, "from", from, "to", to));
        jobs.putAll(keys("lifetimeRounds", lifetime, "lifetimeRoundsMax", longest));
        jobs.putAll(keys("killed", draws.oneOf(0, 50, 50, 100, 100) / 100.0));
        jobs.putAll(keys("adds", adds, "apart", draws.chance(0.5)));
        if (draws.chance(0.4)) {
            longest = 1 + draws.below(longest);
            jobs.put("endAt", to + longest);
        }
        return to + longest + 1;
    }

    private void fault(String kind, int from, int to) {
        double share = draws.oneOf(10, 33, 50) / 100.0;
        switch (kind) {
            case "crash", "leave" -> {
                faults.at(kind, from, "count", 1);
                stops = true;
            }
            case "restart", "powerCut" -> {
                faults.at("crash", from, "share", kind.equals("powerCut") ? 1 : share);
                faults.at("restart", to, "kept", true, "moved", draws.chance(0.3));
            }
            case "join" -> faults.during(kind, from, from + draws.oneOf(1, 5));
            case "partition" -> faults.during(kind, from, to, "share", share, "oneWay", draws.chance(0.3));
            default -> faults.during(kind, from, Math.min(to, from + 100), "share", share);
        }
    }

    private List<Map<String, Object>> questions(int ended, int last) {
        List<Integer> rounds = IntStream.iterate(start + 5, round -> round < ended + 100, round -> round + 25)
                .boxed()
                .toList();
        List<Map<String, Object>> questions = new ArrayList<>();
        questions.add(keys("kind", "members", "at", rounds));
        questions.add(keys("kind", "members", "at", last, "expect", keys("exact", true)));
        if (tree && !small) { // a full job cannot register its service
            questions.add(keys("kind", "lookup", "service", JobPlan.SERVICE, "at", rounds));
        }
        return questions;
    }
}

package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static io.murmur.sim.search.RandomScenario.END_ROUNDS;

import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Draws a small swarm whose data is at risk: its agents have little room or unequal room, its keys expire, and its
 * members are away for long. Writes come in bursts, so that agents share the first one before faults begin.
 */
final class DataScenario {
    static final int AGENTS_MAX = 7;

    /** Long enough for a full agent to collect its tombstones and catch up, several times over. */
    private static final int TAIL_ROUNDS = 1_500;

    /** With the default retention, agents trust their clocks again 7.5 minutes after a jump. */
    private static final int AFTER_SKIP_ROUNDS = 2_400;

    private static final int FORGET_AFTER_ROUNDS = 200;

    /** The memory of a typical entry. */
    private static final int ENTRY_BYTES = 400;

    private static final int HOUR = 3_600;
    private static final int DAY = 24 * HOUR;

    private final Draws draws;
    private final Map<String, Object> settings = keys();
    private final FaultList faults = new FaultList();
    private final int agents;
    private final int newcomers;
    private final boolean tree;

    /** Multiplies capacities and writes. Only a larger state takes a repair several steps. */
    private final int scale;

    /** The entries that a small agent holds. */
    private final int capacity;

    /** The first round with writes, and the rounds of each burst and pause. */
    private final int start;

    private final int burst;
    private final int pause;

    /** The agents below this index are running at the end. */
    private int survivors;

    private DataScenario(long seed, Space space) {
        draws = new Draws(seed ^ 0xDA7A);
        tree = space.tree() == null ? draws.chance(0.15) : space.tree();
        agents = space.agentsMin()
                + draws.below(Math.clamp(AGENTS_MAX, space.agentsMin(), space.agentsMax()) - space.agentsMin() + 1);
        newcomers = draws.oneOf(0, 0, 0, 1, 1, tree ? 4 : 2);
        scale = draws.chance(0.2) ? 4 : 1;
        capacity = scale * draws.size(24, 64);
        start = tree ? 150 : 30;
        burst = draws.oneOf(30, 60);
        pause = draws.oneOf(20, 100, 100, 200);
        survivors = agents;
    }

    /** Returns the keys of a seed's scenario. */
    static Map<String, Object> draw(long seed, Space space) {
        return new DataScenario(seed, space).draw(seed);
    }

    private Map<String, Object> draw(long seed) {
        retention();
        int small = capacities(seed % 4 == 3 ? 3 : 1);
        Map<String, Object> workload = workload();
        faults(small);
        if (draws.chance(0.4)) {
            settings.put("capacityBytes", capacity * ENTRY_BYTES * draws.oneOf(1, 1, 3));
        }
        // each agent has a region of its own, by which the faults name it
        Map<String, Object> regions = keys("names", names(0, agents + newcomers), "block", 1, "labelled", false);
        Map<String, Object> root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat");
        root.putAll(keys("bootstrap", "seeds", "fanout", 0, "timing", draws.chance(0.15) ? "network" : "lockstep"));
        root.putAll(
                keys("roundsMax", faults.end() + TAIL_ROUNDS + END_ROUNDS, "settings", settings, "workload", workload));
        root.putAll(keys("network", keys("regions", regions), "faults", faults.list()));
        root.put("expectations", keys("heldByAllLive", false, "dataIsSafe", true, "healthyWithinRounds", TAIL_ROUNDS));
        return root;
    }

    private void retention() {
        if (draws.chance(0.5)) {
            settings.put("tombstoneMillis", draws.oneOf(31_000, 31_000, 60_000));
            settings.put("forgetMillis", draws.oneOf(0, 80_000));
        }
        if (tree) {
            settings.put("groupMax", 8);
        }
    }

    /**
     * Returns an agent that is small, if any is.
     *
     * @param divisor shrinks the limits beside the workload, so that it also exceeds the agents' room
     */
    private int capacities(int divisor) {
        int small = draws.below(agents);
        IntUnaryOperator entries = switch (draws.oneOf(List.of("roomy", "equal", "equal", "one", "one", "mixed"))) {
            case "roomy" -> _ -> 0;
            case "equal" -> _ -> capacity;
            case "one" -> index -> index == small || index >= agents ? capacity : 0;
            default -> index -> index == small ? capacity : draws.oneOf(capacity, 2 * capacity, 4 * capacity, 0);
        };
        int unit = draws.oneOf(1, 1, ENTRY_BYTES);
        settings.put(
                unit == 1 ? "entriesByAgent" : "memoryByAgent",
                IntStream.range(0, agents + newcomers)
                        .map(entries)
                        .mapToObj(each -> each * unit / divisor)
                        .toList());
        return small;
    }

    private Map<String, Object> workload() {
        double ending = draws.oneOf(0, 0, 30, 60) / 100.0;
        double ephemeral = draws.oneOf(0, 0, 0, 20) / 100.0;
        // an expiring key takes two entries; above 100 %, the values alone fill a small agent
        int live = (int) (capacity * draws.oneOf(30, 50, 50, 70, 70, 85, 150) / 100.0 / (1 + ending + ephemeral));
        int lasting = live * draws.oneOf(0, 30, 50) / 100;
        int end = start + draws.oneOf(2, 2, 3) * (burst + pause) - pause - 1;
        faults.extendTo(end);
        Map<String, Object> workload = keys("from", start, "to", end, "burstRounds", burst, "pauseRounds", pause);
        workload.putAll(keys("perRound", scale * draws.oneOf(1, 1, 2), "valueBytes", draws.oneOf(4, 56, 56)));
        workload.putAll(keys("lasting", lasting, "keys", Math.max(1, live - lasting), "ephemeral", ephemeral));
        workload.putAll(
                keys("deletes", draws.oneOf(10, 30, 50, 70) / 100.0, "churn", draws.oneOf(0, 30, 60, 75) / 100.0));
        workload.put("deletesFrom", draws.chance(0.7) ? start + burst : 0);
        if (ending > 0) {
            workload.putAll(keys("ending", ending, "ttlMillis", 1_000 * draws.oneOf(2, 20, 40, 40, HOUR)));
            workload.put("ttlMillisMax", 1_000L * draws.oneOf(0, 120, 600, 28 * DAY));
        }
        return workload;
    }

    private void faults(int small) {
        int written = faults.end();
        if (agents > 3 && draws.chance(0.4)) {
            survivors = draws.oneOf(agents - 1, 3, agents / 2, agents / 2);
            faults.at("crash", draws.oneOf(start - 5, start - 5, early()), "region", names(survivors, agents));
        }
        if (draws.chance(0.8)) {
            absence(small < survivors && draws.chance(0.6) ? small : draws.below(survivors));
        }
        if (draws.chance(0.15)) {
            absence(draws.below(survivors));
        }
        if (draws.chance(0.35)) {
            int from = early();
            int side = 1 + draws.below(survivors - 1);
            faults.during("partition", from, late(from), "region", names(side, survivors), "oneWay", draws.chance(0.1));
        }
        if (newcomers > 0) {
            int from = written + draws.oneOf(-burst, 10, 10, 200);
            faults.during("join", from, from + 1, "perRound", newcomers);
        }
        if (survivors < agents) { // a full swarm rejects writes until then
            faults.at("forget", faults.end() + FORGET_AFTER_ROUNDS);
        }
    }

    private void absence(int agent) {
        int from = early();
        int to = late(from);
        List<String> region = names(agent, agent + 1);
        if (draws.chance(0.4)) { // the first repair stays incomplete, as it does in a large state
            faults.during("loss", to, to + 50, "share", draws.oneOf(20, 40) / 100.0);
        }
        String kind = draws.oneOf(List.of("crash", "crash", "crash", "leave", "sleep", "partition", "partition"));
        if (kind.equals("sleep") || kind.equals("partition")) {
            faults.during(kind, from, to, "region", region);
        } else {
            faults.at(kind, from, "region", region).putAll(kind.equals("leave") ? keys("kept", true) : keys());
            boolean kept = draws.chance(0.9);
            faults.at("restart", to, "region", region, "kept", kept, "renewed", !kept);
        }
    }

    /** Returns a round for the start of an absence: mostly between the first two bursts. */
    private int early() {
        return draws.chance(0.7)
                ? start + burst + pause - 1 - draws.below(pause / 3)
                : start + draws.below(2 * burst + pause);
    }

    /** Returns a round for the end of an absence, during which hours or weeks may pass. */
    private int late(int from) {
        if (!draws.chance(0.25)) {
            return from + draws.oneOf(100, 300, 500, 500, 700);
        }
        int skip = from + draws.oneOf(100, 250);
        faults.at("skip", skip, "seconds", draws.oneOf(2 * HOUR, 2 * DAY, 2 * DAY, 40 * DAY));
        return skip
                + (settings.containsKey("tombstoneMillis")
                        ? draws.oneOf(10, 100, 400)
                        : draws.oneOf(10, 400, AFTER_SKIP_ROUNDS));
    }

    private static List<String> names(int from, int to) {
        return IntStream.range(from, to).mapToObj(index -> "a" + index).toList();
    }
}

package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;

import io.murmur.sim.program.RandomCalls;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Draws a swarm, its workload and its faults from a seed. A calm tail follows, by whose end it must be healthy. */
public final class RandomScenario {
    static final int TAIL_ROUNDS = 600;

    private static final int LONG_TAIL_ROUNDS = 1_500;

    /** The rounds after the tail, for the last answers and writes. */
    static final int END_ROUNDS = 150;

    /** How long calls go on after the last fault or write. */
    private static final int CALL_SECONDS = 35;

    static final int FORM_ROUNDS = 150;

    /** The 5 s for which a whole answer may omit a running member. */
    static final int OMITTED_ROUNDS = 25;

    /** In a flat swarm every agent stores the facts of all. */
    private static final int FLAT_FACTS_AGENTS_MAX = 30;

    static final int GROUP_DEFAULT = 128;
    private static final int RETENTION_MILLIS = 31_000;
    private static final int FORGET_MILLIS = 80_000;

    private final Draws draws;
    /** Draws obstacles, and changes nothing else of a seed that gets none. Null for such a seed. */
    private final @Nullable Draws obstacles;

    /** Draws large values and replacements in the same way. */
    private final Draws extras;

    private final Map<String, Object> root;
    private final Map<String, Object> settings = keys();
    private final Map<String, Object> workload = keys();
    private final Map<String, Object> expectations = keys("heldByAllLive", false, "dataIsSafe", true);
    private final int agents;
    private final boolean tree;

    /** Whether agents are late, are paused and lose disks, all at once. */
    private final boolean late;

    /** Whether tombstones put the agents under pressure. Other entries would fill them. */
    private boolean crowded;

    private RandomScenario(long seed, Space space) {
        draws = new Draws(seed);
        extras = new Draws(seed ^ 0xE87A);
        Draws other = new Draws(~seed);
        Map<String, Object> given = space.settings();
        boolean relays = (given == null || Boolean.TRUE.equals(given.get("pairKeys")))
                && !space.overrides().containsKey("settings.pairKeys");
        // an override may contradict what such a scenario needs
        boolean mayBeLate = space.overrides().isEmpty() && !Boolean.FALSE.equals(space.tree());
        late = space.late() || (mayBeLate && new Draws(Long.reverse(seed)).chance(0.1));
        obstacles = (other.chance(0.2) && relays && !late)
                        || space.overrides().keySet().stream().anyMatch(key -> key.startsWith("network.obstacles"))
                ? other
                : null;
        tree = late || Objects.requireNonNullElse(space.tree(), draws.chance(0.7));
        // most swarms are small, because they run faster and their faults are easier to read
        agents = draws.size(
                space.agentsMin(), draws.size(Math.min(8 * space.agentsMin(), space.agentsMax()), space.agentsMax()));
        root = keys("seed", seed, "agents", agents, "topology", tree ? "hierarchical" : "flat", "fanout", 0);
        root.putAll(keys("settings", settings, "workload", workload, "expectations", expectations));
    }

    /** Returns the scenario of a seed. */
    public static Scenario of(long seed, Space space) {
        return ScenarioReader.of("seed-" + seed, draw(seed, space), space.overrides());
    }

    private static Map<String, Object> draw(long seed, Space space) {
        if (hasJobs(seed, space)) {
            return JobScenario.draw(seed, space);
        }
        if (hasFlood(seed, space)) {
            return FloodScenario.draw(seed, space);
        }
        if (hasRotations(seed, space)) {
            return RotationScenario.draw(seed, space);
        }
        if (isData(seed, space)) {
            return data(seed, space);
        }
        if (isDeep(seed, space)) {
            return DeepScenario.draw(seed, space);
        }
        return isPowerCut(seed, space)
                ? PowerCutScenario.draw(seed, space)
                : new RandomScenario(seed, space).draw(space);
    }

    private static Map<String, Object> data(long seed, Space space) {
        Draws kind = new Draws(seed ^ 0xB16);
        if (kind.chance(1 / 3.0)) {
            return ReplacementScenario.draw(seed, space);
        }
        return kind.chance(1 / 8.0) ? LeaseScenario.draw(seed, space) : DataScenario.draw(seed, space);
    }

    /** Options may contradict what a special kind of scenario needs. */
    private static boolean isFree(Space space) {
        return !space.late() && space.settings() == null && space.overrides().isEmpty();
    }

    private static boolean hasJobs(long seed, Space space) {
        boolean free = isFree(space) && space.agentsMin() <= JobScenario.AGENTS_MAX;
        return Objects.requireNonNullElse(space.jobs(), free && new Draws(seed ^ 0x70B).chance(0.1));
    }

    private static boolean hasFlood(long seed, Space space) {
        boolean free = isFree(space) && space.agentsMin() <= FloodScenario.AGENTS_MAX;
        return Objects.requireNonNullElse(space.floods(), free && new Draws(seed ^ 0xF10).chance(0.04));
    }

    private static boolean hasRotations(long seed, Space space) {
        boolean free = isFree(space) && space.agentsMin() <= RotationScenario.AGENTS_MAX;
        return Objects.requireNonNullElse(space.rotations(), free && new Draws(seed ^ 0x4E7).chance(0.04));
    }

    /** Like the other special kinds, it is drawn only if no option selects a kind. */
    private static boolean isPowerCut(long seed, Space space) {
        return isFree(space)
                && space.deep() == null
                && space.agentsMax() >= PowerCutScenario.AGENTS_MIN
                && new Draws(seed ^ 0x90E2).chance(0.02);
    }

    private static boolean isDeep(long seed, Space space) {
        boolean free = isFree(space)
                && space.agentsMin() <= DeepScenario.AGENTS_MAX
                && space.agentsMax() >= DeepScenario.AGENTS_MIN;
        return Objects.requireNonNullElse(space.deep(), free && new Draws(seed ^ Long.MAX_VALUE).chance(0.125));
    }

    private static boolean isData(long seed, Space space) {
        boolean free = isFree(space) && space.agentsMin() <= DataScenario.AGENTS_MAX;
        return Objects.requireNonNullElse(space.data(), free && new Draws(seed ^ Long.MIN_VALUE).chance(0.2));
    }

    private Map<String, Object> draw(Space space) {
        Map<String, Object> given = space.settings();
        settings.putAll(given == null ? settings() : given);
        boolean forms =
                (tree && !settings.getOrDefault("groupMax", GROUP_DEFAULT).equals(GROUP_DEFAULT))
                        || draws.chance(0.2)
                        || obstacles != null;
        root.put("bootstrap", forms ? "seeds" : "resting");
        boolean timed = late || draws.chance(0.5);
        root.put("timing", timed ? "network" : "lockstep");
        boolean machines = late || (timed && draws.chance(0.3));
        if (machines) {
            root.put("machines", keys("agents", late ? 1 : draws.oneOf(10, 50), "cores", draws.oneOf(1, 2)));
        }
        crowded = given == null && draws.chance(0.2);
        boolean mayLie = given == null || Boolean.TRUE.equals(given.get("pairKeys"));
        boolean ages = Objects.equals(settings.get("forgetMillis"), FORGET_MILLIS);
        // behind NAT, only the first agents can be seeds
        boolean replaces = extras.chance(0.1) && obstacles == null && !late;
        RandomFaults.Shape shape = new RandomFaults.Shape(
                agents, tree, network(timed), machines, late, ages, crowded, mayLie, obstacles != null, replaces);
        int start = forms ? FORM_ROUNDS : 10;
        int span = draws.oneOf(20, 100, 200);
        RandomFaults faults = new RandomFaults(draws, shape, start, span);
        root.put("faults", faults.list());
        if (faults.has("lie") || obstacles != null) {
            settings.put("pairKeys", true);
        }
        // deletions are most at risk if both sides have the keys, and write on after a restart
        RandomFaults.Span divided = faults.divided();
        int first = divided == null ? start + draws.below(span) - 5 : Math.max(start - 5, divided.from() - 30);
        first = crowded ? start - 5 : first; // absent agents have to hold keys that are deleted later
        int calm = Math.max(faults.end(), workload(first, faults));
        // each member that a liar invents takes a probe interval, and each group a minute
        int tail = faults.has("lie") || (ages && faults.leavesAbsences()) ? LONG_TAIL_ROUNDS : TAIL_ROUNDS;
        if (!faults.staysApart()) {
            expectations.put("healthyWithinRounds", tail);
        }
        // a liar may falsify its part of an answer, and invent dead members
        if (!faults.has("lie")) {
            expectations.putAll(
                    keys("omittedRoundsMax", OMITTED_ROUNDS, "collectsWithinRounds", faults.staysApart() ? 0 : tail));
        }
        root.put("roundsMax", calm + tail + END_ROUNDS);
        // flat agents renew their facts several times in a retention, so a compressed one is never calm
        if (tree || (agents <= FLAT_FACTS_AGENTS_MAX && !settings.containsKey("tombstoneMillis"))) {
            root.put("operations", operations(faults, start, first, calm, calm + tail));
        }
        // drawn last, so that it changes nothing else of a seed's scenario; a liar may falsify a response
        boolean hasProgram = space.overrides().keySet().stream().anyMatch(key -> key.startsWith("program"));
        if (draws.chance(0.15) && !faults.has("lie") && !faults.staysApart() && !hasProgram) {
            root.put("program", keys("class", RandomCalls.class.getName(), "duration", calm / 5 + CALL_SECONDS + "s"));
        }
        return root;
    }

    private Map<String, Object> settings() {
        Map<String, Object> drawn = keys("pairKeys", draws.chance(late ? 0.5 : 0.25));
        if (tree) {
            drawn.put(
                    "groupMax",
                    agents < 40
                            ? draws.oneOf(8, 8, 16, 128)
                            : agents < 140 ? draws.oneOf(8, 16, 32, 64, 128) : draws.oneOf(32, 64, 128, 128, 128));
        }
        if (draws.chance(0.5)) {
            drawn.put("tombstoneMillis", RETENTION_MILLIS);
            if (draws.chance(0.3)) {
                drawn.put("forgetMillis", FORGET_MILLIS);
            }
        }
        return drawn;
    }

    /** Returns the names of the regions. */
    private List<String> network(boolean timed) {
        Map<String, Object> network = draws.chance(0.15) ? keys("duplication", 0.05) : keys();
        root.put("network", network);
        if (late) { // a busy machine is visited in every step, and the least latency is the length of a step
            network.put("latency", keys("kind", "uniform", "leastMillis", 1, "mostMillis", 3));
        }
        if (obstacles != null) {
            double links = obstacles.oneOf(0, 0, 1, 5) / 100.0;
            network.put(
                    "obstacles",
                    keys(
                            "nat",
                            obstacles.oneOf(10, 33, 60, 100) / 100.0,
                            "forwarded",
                            0.2,
                            "symmetric",
                            0.3,
                            "missingLinks",
                            links,
                            "oneWayLinks",
                            links));
        }
        if (!late && !draws.chance(0.45)) {
            return List.of();
        }
        List<String> names = List.of("a", "b", "c");
        Map<String, Object> regions =
                keys("names", names, "block", draws.oneOf(1, agents / 3), "labelled", draws.chance(0.6));
        if (timed) {
            regions.put("latency", keys("kind", "constant", "millis", draws.oneOf(1, 10, 40)));
        }
        network.put("regions", regions);
        return names;
    }

    /** Returns the last round with writes. */
    private int workload(int first, RandomFaults faults) {
        boolean collects = settings.containsKey("tombstoneMillis");
        if (crowded) {
            // with the default retention, only an agent that is seven eighths full collects within a run
            int end = first + (collects ? 150 : 350);
            settings.put("entriesMax", 120);
            workload.putAll(
                    keys("from", first, "to", end, "perRound", 1, "keys", collects ? 100 : 112, "deletes", 0.6));
            return end;
        }
        // in lockstep a round trip outlasts the timeout of a large value's fetch
        boolean referenced = extras.chance(0.2) && "network".equals(root.get("timing")) && !faults.staysApart();
        boolean large = (draws.chance(0.15) && !faults.staysApart()) || referenced;
        int last = first + (large ? 5 : agents < 140 ? draws.oneOf(5, 30, 100, 100) : draws.oneOf(5, 20));
        RandomFaults.Span divided = faults.divided();
        if (!large && agents < 140 && divided != null) {
            last = divided.to() + 30;
        }
        workload.putAll(keys("from", first, "to", last, "perRound", 1));
        if (referenced) {
            largeValues();
        } else if (large) {
            int largest = "network".equals(root.get("timing")) ? 40_000 : 16_384;
            workload.put("valueBytes", draws.oneOf(1_500, 5_000, 16_000, largest));
        }
        boolean overwrites = draws.chance(collects ? 0.7 : 0.5);
        boolean deletes = overwrites && (collects || draws.chance(0.8));
        if (overwrites) {
            workload.putAll(keys("keys", draws.oneOf(3, 20, 100), "deletes", deletes ? 0.3 : 0));
        }
        if (faults.staysApart()) {
            return last;
        }
        // unlike dataIsSafe, these expectations excuse nothing, so they also catch a limit that is met too early
        if (deletes && (collects ? faults.awaitsAll() : !faults.has("lie") && !faults.has("clock"))) {
            expectations.put("deletionsSurvive", true);
            if (collects && faults.losesNothing() && !faults.awaitsLeavers()) {
                expectations.putAll(keys("keysGoneWithinRounds", TAIL_ROUNDS, "keysStayGoneForRounds", 50));
            }
        }
        boolean expires = draws.chance(0.15);
        if (expires) {
            workload.putAll(keys("ending", 0.5, "ttlMillis", draws.oneOf(2_000, 20_000)));
            if (!large && agents < 40) {
                workload.put("valueBytesMax", extras.oneOf(0, 1_500));
            }
        }
        if (draws.chance(0.3)) {
            workload.put("merging", keys("perRound", 1, "exact", faults.losesNothing()));
        }
        if (faults.losesNothing() && !overwrites && !expires) {
            expectations.put("writesSurvive", true);
        }
        return last;
    }

    private void largeValues() {
        workload.putAll(
                keys("valueBytes", 17_000, "valueBytesMax", 40_000, "perRound", agents < 40 ? extras.oneOf(1, 4) : 1));
        settings.put("eagerBytesMax", extras.oneOf(0, ReplacementScenario.EAGER_BYTES));
        settings.put("storeByAgent", List.of(0, extras.oneOf(0, 0, 100_000)));
    }

    private List<Map<String, Object>> operations(RandomFaults faults, int start, int first, int calm, int end) {
        List<Map<String, Object>> operations = new ArrayList<>();
        List<Map<String, Object>> questions = new ArrayList<>(List.of(keys("kind", "members")));
        if (!crowded && draws.chance(0.5)) {
            root.put("facts", keys("tags", 1, "tagValues", 3, "services", 4, "readings", 1));
            questions.add(draws.oneOf(
                    List.of(keys("kind", "members", "where", "tag0=1"), keys("kind", "choose", "count", 3))));
            // a count needs a write, which needs a running agent
            questions.add(keys("kind", tree && faults.keepsAllRunning() && draws.chance(0.7) ? "count" : "aggregate"));
            if (tree) {
                questions.add(keys("kind", "lookup", "service", "service1"));
            }
            if (tree && draws.chance(0.5) && !faults.staysApart() && !faults.has("lie") && !faults.stepsAllClocks()) {
                operations.add(keys("kind", "lookup", "at", start - 2, "service", "service0", "watch", true));
                operations.add(keys("kind", "register", "at", end, "service", "service0"));
            }
        }
        Map<String, Object> last =
                faults.staysApart() ? keys("at", end) : keys("at", end, "expect", keys("exact", true));
        for (Map<String, Object> question : questions) {
            // a liar may falsify its part of an answer, and facts are withdrawn while their versions are repaired
            if (!faults.has("lie") && !faults.stepsAllClocks()) {
                List<Integer> rounds = IntStream.generate(() -> first + 1 + draws.below(calm + 100 - first))
                        .limit(4)
                        .distinct()
                        .sorted()
                        .boxed()
                        .toList();
                operations.add(merged(question, keys("at", rounds)));
            }
            operations.add(merged(question, last));
        }
        if (tree && draws.chance(0.25) && !faults.has("join") && !faults.renewsIdentities()) {
            operations.add(merged(keys("kind", "census", "openMillis", 10_000), last));
        }
        if (tree && draws.chance(0.2) && !faults.has("lie")) {
            Map<String, Object> rollup =
                    keys("kind", "rollup", "every", 10, "rounds", 20, "by", draws.oneOf(List.of("group", "unit")));
            operations.add(merged(rollup, draws.chance(0.5) ? last : keys("at", first, "rounds", calm + 100 - first)));
        }
        return operations;
    }

    private static Map<String, Object> merged(Map<String, Object> one, Map<String, Object> other) {
        Map<String, Object> both = keys();
        both.putAll(one);
        both.putAll(other);
        return both;
    }
}

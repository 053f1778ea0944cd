package io.murmur.sim.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Minimises a failing scenario by removing faults and keys and halving numbers, for as long as it still fails.
 *
 * <p>The time between the last event and the end of the run is preserved, because any run fails if it ends too soon. A
 * run that ended before its last event still does.
 */
public final class Shrinker {
    /** Keys that define the kind of swarm. They are never removed or halved. */
    private static final Set<String> FIXED_KEYS = Set.of(
            "agents",
            "places",
            "roundsMax",
            "bootstrap",
            "topology",
            "timing",
            "fanout",
            "seed",
            "kind",
            "region"); // without it, the fault would affect all regions

    /** Keys whose defaults make a fault endless or worse, or an expectation premature. That would be another failure. */
    private static final Set<String> KEPT_KEYS = Set.of(
            "to",
            "at",
            "tombstoneMillis",
            "forgetMillis",
            "pairKeys",
            "kept",
            "renewed",
            "heldByAllLive",
            "dataIsSafe");

    private static final int AGENTS_MIN = 2;

    private final Predicate<Scenario> fails;
    private final BooleanSupplier timedOut;
    private final int tailRounds;
    private ObjectNode tree;
    private Scenario smallest;

    private Shrinker(Scenario failing, Predicate<Scenario> fails, BooleanSupplier timedOut) {
        this.fails = fails;
        this.timedOut = timedOut;
        this.tailRounds = failing.roundsMax() - failing.quiescentFrom();
        this.tree = ScenarioWriter.tree(failing);
        tree.remove("summary"); // it would describe faults that have been removed
        this.smallest = failing;
    }

    /**
     * Shrinks a scenario.
     *
     * @param fails runs a candidate and returns whether it fails in the same way
     * @param timedOut returns whether the time budget is exhausted
     */
    public static Scenario shrink(Scenario failing, Predicate<Scenario> fails, BooleanSupplier timedOut) {
        Shrinker shrinker = new Shrinker(failing, fails, timedOut);
        boolean smaller = true;
        while (smaller && !timedOut.getAsBoolean()) {
            smaller = shrinker.fewerAgents();
            smaller |= shrinker.fewerFaults();
            smaller |= shrinker.fewerJobs();
            smaller |= shrinker.fewerRounds();
            smaller |= shrinker.fewerKeys(shrinker.tree, List.of());
            smaller |= shrinker.lowerNumbers(shrinker.tree, List.of());
        }
        return shrinker.smallest;
    }

    /** Applies a change, and keeps it if the scenario still fails. */
    private boolean tryChange(Consumer<ObjectNode> change) {
        ObjectNode changed = tree.deepCopy();
        change.accept(changed);
        if (changed.equals(tree) || timedOut.getAsBoolean()) {
            return false;
        }
        try {
            Scenario scenario = read(changed);
            if (tailRounds >= 0 && scenario.quiescentFrom() + tailRounds < scenario.roundsMax()) {
                changed.put("roundsMax", scenario.quiescentFrom() + tailRounds);
                scenario = read(changed);
            }
            int left = scenario.roundsMax() - scenario.quiescentFrom();
            boolean tailPreserved = tailRounds < 0 ? left < 0 : left >= tailRounds;
            if (!tailPreserved || !keepsRecovery(scenario) || !fails.test(scenario)) {
                return false;
            }
            tree = changed;
            smallest = scenario;
            return true;
        } catch (ScenarioException invalid) {
            return false; // for example, an expectation has nothing left to check
        }
    }

    /** Agents that are no longer restarted or forgotten would fail the same expectations for another reason. */
    private boolean keepsRecovery(Scenario candidate) {
        return Stream.of(Fault.Restart.class, Fault.Forget.class)
                .allMatch(kind -> followsAllStops(kind, candidate) || !followsAllStops(kind, smallest));
    }

    private static boolean followsAllStops(Class<? extends Fault> kind, Scenario scenario) {
        return scenario.faults().stream()
                .filter(fault -> fault instanceof Fault.Crash || fault instanceof Fault.Leave)
                .allMatch(stop -> scenario.faults().stream()
                        .anyMatch(fault -> kind.isInstance(fault) && fault.from() > stop.from()));
    }

    private Scenario read(ObjectNode changed) {
        return ScenarioReader.parse(smallest.name(), smallest.name(), ScenarioWriter.text(changed));
    }

    private boolean fewerAgents() {
        boolean shrunk = false;
        for (int less = smallest.agents() / 2; less > 0; less /= 2) {
            int fewer = less;
            while (smallest.agents() - fewer >= AGENTS_MIN && tryChange(changed -> remove(changed, fewer))) {
                shrunk = true;
            }
        }
        return shrunk;
    }

    private boolean fewerJobs() {
        boolean shrunk = false;
        while (smallest.jobs().count() > 1
                && tryChange(changed -> changed.withObjectProperty("jobs")
                        .put("perRound", smallest.jobs().perRound() / 2))) {
            shrunk = true;
        }
        return shrunk;
    }

    /** Shortens a run that ends before its last event. For other runs, the end follows that event. */
    private boolean fewerRounds() {
        boolean shrunk = false;
        while (tailRounds < 0
                && tryChange(changed -> changed.put("roundsMax", Math.max(1, smallest.roundsMax() / 2)))) {
            shrunk = true;
        }
        return shrunk;
    }

    private void remove(ObjectNode changed, int agents) {
        changed.put("agents", smallest.agents() - agents);
        if (changed.has("places")) {
            changed.put("places", smallest.places() - agents);
        }
    }

    /** Removes faults in chunks of decreasing size. */
    private boolean fewerFaults() {
        boolean shrunk = false;
        for (int chunk = faults(tree).size(); chunk > 0; chunk /= 2) {
            for (int from = Math.max(0, faults(tree).size() - chunk); from >= 0; from -= chunk) {
                int first = from;
                int size = chunk;
                shrunk |= tryChange(changed -> {
                    for (int i = 0; i < size && first < faults(changed).size(); i++) {
                        faults(changed).remove(first);
                    }
                });
            }
        }
        return shrunk;
    }

    private static ArrayNode faults(ObjectNode scenario) {
        return scenario.get("faults") instanceof ArrayNode faults ? faults : scenario.arrayNode();
    }

    /** Removes single keys, and descends into those that cannot be removed. */
    private boolean fewerKeys(JsonNode node, List<String> path) {
        boolean shrunk = false;
        for (String name : names(node)) {
            if (FIXED_KEYS.contains(name) || KEPT_KEYS.contains(name)) {
                continue;
            }
            List<String> inner = append(path, name);
            boolean removed = KEPT_KEYS.stream().noneMatch(node.path(name)::has)
                    && tryChange(changed -> {
                        if (at(changed, path) instanceof ObjectNode parent) {
                            parent.remove(name);
                        }
                    });
            shrunk |= removed;
            if (!removed) {
                shrunk |= fewerKeys(node.path(name), inner);
            }
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            shrunk |= fewerKeys(node.get(i), append(path, Integer.toString(i)));
        }
        return shrunk;
    }

    /** Halves integers, except under {@code settings}, {@code operations} and {@code expectations}. */
    private boolean lowerNumbers(JsonNode node, List<String> path) {
        boolean shrunk = false;
        for (String name : names(node)) {
            boolean fixed = name.equals("expectations") || name.equals("settings") || name.equals("operations");
            if (FIXED_KEYS.contains(name) || fixed) {
                continue;
            }
            List<String> inner = append(path, name);
            while (at(tree, inner).isIntegralNumber()
                    && tryChange(changed -> {
                        if (at(changed, path) instanceof ObjectNode parent) {
                            parent.put(name, parent.path(name).asInt() / 2);
                        }
                    })) {
                shrunk = true;
            }
            shrunk |= lowerNumbers(node.path(name), inner);
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            shrunk |= lowerNumbers(node.get(i), append(path, Integer.toString(i)));
        }
        return shrunk;
    }

    private static List<String> names(JsonNode node) {
        List<String> names = new ArrayList<>();
        node.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static List<String> append(List<String> path, String name) {
        List<String> longer = new ArrayList<>(path);
        longer.add(name);
        return longer;
    }

    private static JsonNode at(JsonNode root, List<String> path) {
        JsonNode node = root;
        for (String name : path) {
            node = node.isArray() ? node.path(Integer.parseInt(name)) : node.path(name);
        }
        return node;
    }
}

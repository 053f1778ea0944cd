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

/**
 * Makes a scenario that fails as small as it can, while it still fails. It leaves out what is not needed, and halves
 * numbers, as long as that helps. The time between the last event and the end of the run stays, since any run fails that
 * ends too soon. If the run ended before the last event, it still does.
 */
public final class Shrinker {
    /** These keys say what kind of swarm fails, or how it is judged. They stay as they are. */
    private static final Set<String> KEPT = Set.of(
            ScenarioKeys.AGENTS.name(),
            ScenarioKeys.PLACES.name(),
            ScenarioKeys.ROUNDS.name(),
            "bootstrap",
            "topology",
            "timing",
            "fanout",
            "seed",
            KeyGroup.KIND,
            FaultKeys.REGION.name()); // without it, the fault is everywhere

    private static final int AGENTS_MIN = 2;

    private final Predicate<Scenario> fails;
    private final BooleanSupplier late;
    private final int calm;
    private ObjectNode tree;
    private Scenario smallest;

    private Shrinker(Scenario failing, Predicate<Scenario> fails, BooleanSupplier late) {
        this.fails = fails;
        this.late = late;
        this.calm = failing.roundsMax() - failing.calmFrom();
        this.tree = ScenarioKeys.ROOT.write(failing);
        tree.remove(ScenarioKeys.SUMMARY.name()); // it would speak of faults that are gone
        this.smallest = failing;
    }

    /**
     * Shrinks a scenario.
     *
     * @param fails runs a scenario, and returns whether it fails in the same way
     * @param late returns whether no more may be tried
     */
    public static Scenario shrink(Scenario failing, Predicate<Scenario> fails, BooleanSupplier late) {
        Shrinker shrinker = new Shrinker(failing, fails, late);
        boolean smaller = true;
        while (smaller && !late.getAsBoolean()) {
            smaller = shrinker.fewerAgents();
            smaller |= shrinker.fewerFaults();
            smaller |= shrinker.fewerRounds();
            smaller |= shrinker.fewerKeys(shrinker.tree, List.of());
            smaller |= shrinker.lowerNumbers(shrinker.tree, List.of());
        }
        return shrinker.smallest;
    }

    /** Tries a change. Keeps it if the scenario still fails. */
    private boolean works(Consumer<ObjectNode> change) {
        ObjectNode changed = tree.deepCopy();
        change.accept(changed);
        if (changed.equals(tree) || late.getAsBoolean()) {
            return false;
        }
        try {
            Scenario scenario = read(changed);
            if (calm >= 0 && scenario.calmFrom() + calm < scenario.roundsMax()) {
                changed.put(ScenarioKeys.ROUNDS.name(), scenario.calmFrom() + calm);
                scenario = read(changed);
            }
            int left = scenario.roundsMax() - scenario.calmFrom();
            boolean fair = calm < 0 ? left < 0 : left >= calm;
            if (!fair || !fails.test(scenario)) {
                return false;
            }
            tree = changed;
            smallest = scenario;
            return true;
        } catch (ScenarioException impossible) {
            return false; // for example an expectation that has nothing to check any more
        }
    }

    private Scenario read(ObjectNode changed) {
        return ScenarioReader.parse(smallest.name(), smallest.name(), ScenarioWriter.text(changed));
    }

    private boolean fewerAgents() {
        boolean any = false;
        for (int less = smallest.agents() / 2; less > 0; less /= 2) {
            int fewer = less;
            while (smallest.agents() - fewer >= AGENTS_MIN && works(changed -> remove(changed, fewer))) {
                any = true;
            }
        }
        return any;
    }

    /** Ends a run sooner that ends before its last event anyway. The end of others follows that event. */
    private boolean fewerRounds() {
        boolean any = false;
        while (calm < 0
                && works(changed -> changed.put(ScenarioKeys.ROUNDS.name(), Math.max(1, smallest.roundsMax() / 2)))) {
            any = true;
        }
        return any;
    }

    private void remove(ObjectNode changed, int agents) {
        changed.put(ScenarioKeys.AGENTS.name(), smallest.agents() - agents);
        if (changed.has(ScenarioKeys.PLACES.name())) {
            changed.put(ScenarioKeys.PLACES.name(), smallest.places() - agents);
        }
    }

    /** Leaves out many faults at once, then fewer, then single ones. */
    private boolean fewerFaults() {
        boolean any = false;
        for (int many = faults(tree).size(); many > 0; many /= 2) {
            for (int from = Math.max(0, faults(tree).size() - many); from >= 0; from -= many) {
                int first = from;
                int size = many;
                any |= works(changed -> {
                    for (int i = 0; i < size && first < faults(changed).size(); i++) {
                        faults(changed).remove(first);
                    }
                });
            }
        }
        return any;
    }

    private static ArrayNode faults(ObjectNode scenario) {
        return scenario.withArray(FaultKeys.KEY.name());
    }

    /** Leaves out single keys, those of inner values after the values themselves. */
    private boolean fewerKeys(JsonNode node, List<String> path) {
        boolean any = false;
        for (String name : names(node)) {
            if (KEPT.contains(name)) {
                continue;
            }
            List<String> inner = append(path, name);
            boolean gone = works(changed -> {
                if (at(changed, path) instanceof ObjectNode holder) {
                    holder.remove(name);
                }
            });
            any |= gone;
            if (!gone) {
                any |= fewerKeys(node.path(name), inner);
            }
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            any |= fewerKeys(node.get(i), append(path, Integer.toString(i)));
        }
        return any;
    }

    /** Halves whole numbers, but for those of settings and expectations. */
    private boolean lowerNumbers(JsonNode node, List<String> path) {
        boolean any = false;
        for (String name : names(node)) {
            boolean judges =
                    name.equals(ExpectationKeys.EXPECTATIONS.name()) || name.equals(ScenarioKeys.SETTINGS.name());
            if (KEPT.contains(name) || judges) {
                continue;
            }
            List<String> inner = append(path, name);
            while (at(tree, inner).isIntegralNumber()
                    && works(changed -> {
                        if (at(changed, path) instanceof ObjectNode holder) {
                            holder.put(name, holder.path(name).asInt() / 2);
                        }
                    })) {
                any = true;
            }
            any |= lowerNumbers(node.path(name), inner);
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            any |= lowerNumbers(node.get(i), append(path, Integer.toString(i)));
        }
        return any;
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

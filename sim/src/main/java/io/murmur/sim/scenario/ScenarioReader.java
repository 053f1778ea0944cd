package io.murmur.sim.scenario;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.format.Property;
import java.util.List;
import java.util.Map;

/** Reads and validates scenario files. Unknown keys and parts without effect are errors. */
public final class ScenarioReader {
    /** The names of the ready scenarios, which are bundled with the simulator. */
    public static final List<String> READY = List.of(
            "calm",
            "lossy-10",
            "partition-heals",
            "one-way-partition",
            "crash-and-restart",
            "forms-from-seeds",
            "delete-and-collect",
            "delete-while-parted",
            "replaced-while-parted",
            "keys-end",
            "keys-fork",
            "values-merge",
            "tree-values-merge",
            "sustained-updates",
            "busy-writers",
            "tree-flood",
            "hostile-datagrams",
            "duplicates-and-reordering",
            "wrong-clocks",
            "crashes",
            "split-brain",
            "rolling-restart",
            "rolling-replacement",
            "jobs",
            "cascading-failure",
            "clock-skew",
            "sleeping-machines",
            "slow-agents",
            "packet-loss",
            "liars",
            "full-disks",
            "agents-in-lockstep",
            "failures-cascade",
            "agents-agree",
            "opinions-split",
            "agent-unlike-others",
            "agents-herd",
            "agents-by-themselves",
            "region-lost",
            "lying-members",
            "one-liar",
            "a-third-hides",
            "a-third-colludes",
            "tree-calm",
            "tree-million",
            "tree-million-churn",
            "million-recovers",
            "tree-third-crashes",
            "tree-lossy-minute",
            "tree-overload",
            "tree-newcomers",
            "tree-jobs",
            "tree-busy-growth",
            "tree-lossy-5",
            "tree-behind-nat",
            "tree-leaders-crash",
            "tree-leaders-crash-30",
            "tree-long-values",
            "tree-sustained",
            "tree-many-writes",
            "tree-zone-cut",
            "tree-grows",
            "tree-grows-deep",
            "tree-grows-large",
            "tree-labelled-regions",
            "tree-distant-regions",
            "tree-cold-start",
            "tree-one-seed",
            "tree-halves",
            "tree-shrinks",
            "tree-zone-outage",
            "tree-footprint",
            "tree-census",
            "tree-census-rigged",
            "tree-census-rigged-quiet",
            "tree-census-silent",
            "tree-gathers",
            "tree-gathers-troubled",
            "tree-aggregates",
            "tree-aggregates-troubled",
            "tree-keys",
            "tree-rotation",
            "tree-lookups",
            "tree-one-liar",
            "tree-a-third-hides",
            "tree-leaders-hide",
            "tree-a-third-colludes",
            "tree-gathers-replayed");

    /** The top-level keys of a scenario. */
    public static final List<String> TOP_KEYS =
            Property.of(Scenario.class).stream().map(Property::name).toList();

    private ScenarioReader() {}

    /** Reads the ready scenario of that name, with or without {@code .yaml}, or else the file at that path. */
    public static Scenario read(String nameOrFile) {
        return read(nameOrFile, Map.of());
    }

    /** Reads a scenario with other values for some keys, which are given by their {@link KeyOverrides#path}. */
    public static Scenario read(String nameOrFile, Map<String, String> overrides) {
        ScenarioText found = ScenarioText.find("/scenarios/", nameOrFile, READY);
        return parse(found.name(), found.name(), found.text(), overrides);
    }

    /** Returns a scenario that has no file, with other values for some keys. */
    public static Scenario override(Scenario base, Map<String, String> overrides) {
        return overrides.isEmpty() ? base : parse(base.name(), "the scenario", ScenarioWriter.text(base), overrides);
    }

    /** Returns the source text of the scenario that {@link #read} would read. */
    public static String text(String nameOrFile) {
        return ScenarioText.find("/scenarios/", nameOrFile, READY).text();
    }

    /** Returns whether the scenario that {@link #read} would read sets {@code bootstrap}. */
    public static boolean setsBootstrap(String nameOrFile) {
        return YamlNode.parse(nameOrFile, text(nameOrFile)).keys().contains("bootstrap");
    }

    /** Reads a scenario from its keys and values, with other values for some keys. */
    public static Scenario of(String name, Map<String, Object> keys, Map<String, String> overrides) {
        return parse(name, name, ScenarioWriter.text((ObjectNode) ScenarioWriter.toNode(keys)), overrides);
    }

    static Scenario parse(String name, String file, String text) {
        return parse(name, file, text, Map.of());
    }

    private static Scenario parse(String name, String file, String text, Map<String, String> overrides) {
        String source = overrides.isEmpty()
                ? file
                : overrides.entrySet().stream().map(Object::toString).collect(joining(", ", file + " with ", ""));
        YamlNode root = new KeyOverrides(source, overrides).applyTo(YamlNode.parse(file, text));
        root.requireKeys("agents");
        try {
            ScenarioBinder binder = new ScenarioBinder(root, name);
            Scenario scenario = binder.scenario();
            var _ = scenario.settings(); // the agent's settings check themselves
            List<String> problems = ScenarioValidator.problems(scenario, binder.repetitions());
            if (!problems.isEmpty()) {
                throw new ScenarioException(source + ": " + String.join("; ", problems));
            }
            return scenario;
        } catch (IllegalArgumentException impossible) {
            throw new ScenarioException(source + ": " + impossible.getMessage(), impossible);
        }
    }
}

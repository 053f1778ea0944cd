package io.murmur.sim.scenario;

import io.murmur.config.text.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Sets keys in a parsed scenario file by their paths. The reader then validates them as if they were in the file. */
public final class KeyOverrides {
    private static final Pattern INDEX = Pattern.compile("\\d{1,9}");
    private static final Pattern FAULT_SHARE = Pattern.compile("faults\\.\\d+\\.share");

    private final Yaml.Mark at;
    private final Map<String, String> values;

    /**
     * Prepares the overrides.
     *
     * @param source replaces the file's name in errors about these keys
     * @param values the values by {@linkplain #path path}
     */
    KeyOverrides(String source, Map<String, String> values) {
        this.at = new Yaml.Mark(source, 0, 0);
        this.values = values;
    }

    /** Returns the dotted form of a path: {@code faults[0].share} becomes {@code faults.0.share}. */
    public static String path(String key) {
        return key.replaceAll("\\[(\\d+)]", ".$1");
    }

    YamlNode applyTo(YamlNode root) {
        YamlNode changed = root;
        for (Map.Entry<String, String> each : values.entrySet()) {
            // The name of a program's setting may contain dots.
            int stepsMax = each.getKey().startsWith("program.settings.") ? 3 : -1;
            List<String> steps = List.of(each.getKey().split("\\.", stepsMax));
            if (steps.contains("")) {
                throw new ScenarioException(at + ": expected a key such as network.loss or faults.0.share");
            }
            changed =
                    new YamlNode(set(changed, each.getKey(), steps, each.getValue()), "", root.file(), root.document());
        }
        return changed;
    }

    private Yaml set(YamlNode node, String path, List<String> steps, String value) {
        if (steps.isEmpty()) {
            return new Yaml.Scalar(value, at);
        }
        String step = steps.getFirst();
        List<String> rest = steps.subList(1, steps.size());
        boolean isIndex = INDEX.matcher(step).matches();
        if (node.value() instanceof Yaml.Sequence list && !list.items().isEmpty()) {
            List<Yaml> items = new ArrayList<>(list.items());
            int index = isIndex ? Integer.parseInt(step) : items.size();
            if (index >= items.size()) {
                throw error(node, "expected the index of an item, from 0 to " + (items.size() - 1) + ", not " + step);
            }
            items.set(index, set(node.item(index, items.get(index)), path, rest, value));
            return new Yaml.Sequence(items, list.at());
        }
        if (isIndex) {
            throw error(node, "has no item " + step);
        }
        if (!(node.value() instanceof Yaml.Mapping) && !YamlNode.isBlank(node.value())) {
            throw error(node, "has no key " + step);
        }
        Map<String, Yaml.Field> fields =
                new LinkedHashMap<>(node.value() instanceof Yaml.Mapping mapping ? mapping.fields() : Map.of());
        Yaml.Field old = fields.getOrDefault(step, new Yaml.Field(at, new Yaml.Null(at)));
        fields.put(step, new Yaml.Field(old.at(), set(node.child(step, old.value()), path, rest, value)));
        // A fault's count takes precedence over its share, which would then have no effect.
        if (rest.isEmpty()
                && FAULT_SHARE.matcher(path).matches()
                && !values.containsKey(path.replace("share", "count"))) {
            fields.remove("count");
        }
        return new Yaml.Mapping(fields, at);
    }

    private ScenarioException error(YamlNode node, String message) {
        return new ScenarioException(
                at + ": " + (node.path().isEmpty() ? "the scenario" : node.path()) + ": " + message);
    }
}

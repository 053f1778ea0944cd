package io.murmur.sim.scenario;

import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.LookalikeSpaces;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.YamlReader;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A node of a scenario file, with the context needed to report an error in it.
 *
 * @param path the dotted keys that lead to the node; empty for the root
 * @param document the text of the entire file
 */
record YamlNode(Yaml value, String path, String file, String document) {
    /** Parses a file and returns its root. */
    static YamlNode parse(String file, String text) {
        try {
            return new YamlNode(YamlReader.withAliases(file).read(text), "", file, text);
        } catch (ConfigException e) {
            throw error(file, text, e.problems());
        }
    }

    YamlNode child(String key, Yaml child) {
        return new YamlNode(child, YamlReader.childPath(path, key), file, document);
    }

    YamlNode item(int index, Yaml item) {
        return new YamlNode(item, path + "[" + index + "]", file, document);
    }

    /** Returns whether a node is null or the empty string. */
    static boolean isBlank(Yaml node) {
        return node instanceof Yaml.Null
                || (node instanceof Yaml.Scalar scalar && scalar.text().isEmpty());
    }

    /** Returns the keys of a mapping. Any other node has none. */
    Set<String> keys() {
        return value instanceof Yaml.Mapping mapping ? mapping.fields().keySet() : Set.of();
    }

    /** Rejects a file without keys, which is more likely a mistake than a request for all defaults. */
    void requireKeys(String example) {
        if (keys().isEmpty()) {
            String what = value instanceof Yaml.Mapping
                    ? "at least one key, such as " + example + "; the file is empty"
                    : "keys and values";
            throw error(List.of(new ConfigProblem(value.at(), "the scenario", "expected " + what)));
        }
    }

    ScenarioException error(List<ConfigProblem> problems) {
        return error(file, document, problems);
    }

    private static ScenarioException error(String file, String document, List<ConfigProblem> problems) {
        return new ScenarioException(LookalikeSpaces.explain(file, document, problems).stream()
                .map(ConfigProblem::toString)
                .collect(Collectors.joining("\n")));
    }
}

package io.murmur.sim.scenario;

import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.LookalikeSpaces;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.YamlReader;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A node of a scenario file, with the context needed to report an error in it.
 *
 * @param path the dotted keys that lead to the node; empty for the root
 * @param document the text of the entire file
 */
record YamlNode(Yaml value, String path, String document) {
    /** Parses a file and returns its root. */
    static YamlNode parse(String file, String text) {
        try {
            return new YamlNode(YamlReader.withAliases(file).read(text), "", text);
        } catch (ConfigException e) {
            throw error(file, text, e.problems());
        }
    }

    YamlNode child(String key, Yaml child) {
        return new YamlNode(child, YamlReader.childPath(path, key), document);
    }

    YamlNode item(int index, Yaml item) {
        return new YamlNode(item, path + "[" + index + "]", document);
    }

    /** Returns whether the node is null or the empty string. */
    boolean isBlank() {
        return value instanceof Yaml.Null
                || (value instanceof Yaml.Scalar scalar && scalar.text().isEmpty());
    }

    /** Returns the error to throw if this node is not {@code what}. */
    ScenarioException expected(String what) {
        String subject = path.isEmpty() ? "the scenario" : path;
        return error(value.at().file(), document, List.of(new ConfigProblem(value.at(), subject, "expected " + what)));
    }

    private static ScenarioException error(String file, String document, List<ConfigProblem> problems) {
        return new ScenarioException(LookalikeSpaces.explain(file, document, problems).stream()
                .map(ConfigProblem::toString)
                .collect(Collectors.joining("\n")));
    }
}

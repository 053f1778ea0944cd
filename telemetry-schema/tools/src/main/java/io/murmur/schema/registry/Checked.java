package io.murmur.schema.registry;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A validated registry.
 *
 * @param registry includes the imported signals and entities
 * @param attributes all referenced attributes by key, whether defined here or by OpenTelemetry
 * @param imported all attributes of the imported groups, referenced or not
 */
public record Checked(
        Registry registry, Map<String, Definition.Attribute> attributes, List<Definition.Attribute> imported) {
    /**
     * Reads a registry's directory, resolves its references and applies the rules.
     *
     * @throws InvalidRegistry with the problems of the first step that fails
     */
    public static Checked read(Path folder) throws IOException {
        Registry registry = RegistryReader.read(folder);
        Checked checked = Resolver.resolve(registry);
        List<RegistryProblem> problems = Rules.check(registry);
        if (!problems.isEmpty()) {
            throw new InvalidRegistry(problems);
        }
        return checked;
    }
}

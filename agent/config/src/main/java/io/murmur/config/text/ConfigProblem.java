package io.murmur.config.text;

/**
 * A problem in a configuration.
 *
 * @param at the file, line and column, or the environment variable
 * @param path the dotted path of the setting; empty for the entire document
 * @param message what was expected, and what was found
 */
public record ConfigProblem(Yaml.Mark at, String path, String message) {
    @Override
    public String toString() {
        return (at + ": " + (path.isEmpty() ? "" : path + ": ") + message).replace("\n", "\\n"); // it may quote input
    }
}

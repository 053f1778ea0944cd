package io.murmur.config.text;

/**
 * A problem in a configuration.
 *
 * @param at file, line and column, or the environment variable
 * @param path of the setting, with dots; empty for the whole document
 * @param message what was found, and what was expected
 */
public record ConfigProblem(Yaml.Mark at, String path, String message) {
    @Override
    public String toString() {
        return at + ": " + (path.isEmpty() ? "" : path + ": ") + message;
    }
}

package io.murmur.config.text;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A YAML document that knows the line of each part. */
public sealed interface Yaml {
    Mark at();

    /** A position in a file. Lines and columns count from 1. */
    record Mark(String file, int line, int column) {
        @Override
        public String toString() {
            return line == 0 ? file : file + ":" + line + ":" + column;
        }
    }

    /** Keys with their values, in order. */
    record Mapping(Map<String, Field> fields, Mark at) implements Yaml {}

    /** The position of a key, and its value. Null if the key has none. */
    record Field(Mark at, @Nullable Yaml value) {}

    record Sequence(List<Yaml> items, Mark at) implements Yaml {}

    /** A plain value, as it was written. */
    record Scalar(String text, Mark at) implements Yaml {}

    /** The deepest nesting that is read. No setting is nested deeper. */
    int DEPTH_MAX = 8;

    /** Reads a document. An empty one is an empty mapping. */
    static Yaml read(String file, String text) throws ConfigException {
        return text.isBlank() ? new Mapping(Map.of(), new Mark(file, 1, 1)) : new YamlReader(file).read(text);
    }
}

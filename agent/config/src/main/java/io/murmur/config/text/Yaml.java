package io.murmur.config.text;

import java.util.List;
import java.util.Map;

/** A node of a YAML document, with its position in the file. */
public sealed interface Yaml {
    Mark at();

    /** A position in a file. Lines and columns count from 1; line 0 refers to the entire file. */
    record Mark(String file, int line, int column) {
        @Override
        public String toString() {
            return line == 0 ? file : file + ":" + line + ":" + column;
        }
    }

    /** Keys and their values, in document order. */
    record Mapping(Map<String, Field> fields, Mark at) implements Yaml {}

    /** The position of a key, and its value. */
    record Field(Mark at, Yaml value) {}

    /** A list. A null item is read as an empty scalar. */
    record Sequence(List<Yaml> items, Mark at) implements Yaml {}

    /** A scalar, as written. */
    record Scalar(String text, Mark at) implements Yaml {}

    /** The value of a key that has none. */
    record Null(Mark at) implements Yaml {}
}

package io.murmur.schema.registry;

/**
 * A source location.
 *
 * @param line starts at 1
 */
public record Place(String file, int line) {
    @Override
    public String toString() {
        return file + ":" + line;
    }
}

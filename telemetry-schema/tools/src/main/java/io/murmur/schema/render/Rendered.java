package io.murmur.schema.render;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A generated file.
 *
 * @param name relative to the output directory
 */
public record Rendered(String name, String text) {
    /** Returns whether the file in a directory already has this text. */
    public boolean isCurrent(Path folder) throws IOException {
        Path file = folder.resolve(name);
        return Files.exists(file) && Files.readString(file).equals(text);
    }

    /** Writes the file unless it is up to date, to avoid needless recompilation. */
    public void write(Path folder) throws IOException {
        if (!isCurrent(folder)) {
            Path file = folder.resolve(name);
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.writeString(file, text);
        }
    }
}

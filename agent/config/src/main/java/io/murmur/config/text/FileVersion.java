package io.murmur.config.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.Nullable;

/** The attributes that reveal whether a file was modified or replaced, without reading it. */
public record FileVersion(
        FileTime modified, long bytes, @Nullable Object fileKey) {
    /** Returns the current version of a file, or null if its attributes cannot be read. */
    public static @Nullable FileVersion of(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileVersion(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
        } catch (IOException e) {
            return null;
        }
    }
}

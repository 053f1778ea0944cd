package io.murmur.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates directories in {@code TMPDIR} if that is writable, unless {@code java.io.tmpdir} has been changed. The JDK's
 * own method ignores the variable on Linux, and a property that is set after the start.
 */
public final class TemporaryDirectory {
    private static final String DEFAULT = "/tmp";

    private TemporaryDirectory() {}

    public static Path create(String prefix) throws IOException {
        return create(prefix, Integer.MAX_VALUE);
    }

    /** Ignores a {@code TMPDIR} whose path is longer than {@code bytesMax}, as a Unix socket requires. */
    public static Path create(String prefix, int bytesMax) throws IOException {
        String property = System.getProperty("java.io.tmpdir");
        String variable = System.getenv().getOrDefault("TMPDIR", "");
        if (property.equals(DEFAULT) && !variable.isEmpty()) {
            Path chosen = Path.of(variable).toAbsolutePath();
            if (Files.isDirectory(chosen)
                    && Files.isWritable(chosen)
                    && chosen.toString().getBytes(StandardCharsets.UTF_8).length <= bytesMax) {
                return Files.createTempDirectory(chosen, prefix);
            }
        }
        try {
            return Files.createTempDirectory(Path.of(property), prefix);
        } catch (IOException e) {
            String setting = property.equals(DEFAULT) ? "TMPDIR" : "java.io.tmpdir";
            throw new IOException(
                    "cannot create a directory in " + property + ": set " + setting + " to a writable one", e);
        }
    }
}

package io.murmur.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A private temporary file that stands for standard output, which an option names as {@code -}. Code that verifies or
 * renames its file then needs no second way to write it, and a reader never gets half of it.
 */
public final class PipedFile implements AutoCloseable {
    public static final Path NAME = Path.of("-");

    private static final String FILE = "murmur-standard-output";

    private final Path directory;

    public PipedFile() throws IOException {
        directory = TemporaryDirectory.create("murmur-out-");
        // A signal skips close(), and the file may be a backup of secrets. The JVM deletes in reverse order.
        directory.toFile().deleteOnExit();
        path().toFile().deleteOnExit();
    }

    public Path path() {
        return directory.resolve(FILE);
    }

    /** Returns whether a path is that of such a file, beside which nothing else can be kept. */
    public static boolean isOne(Path file) {
        return file.endsWith(FILE);
    }

    /** Copies the file, unless it was not written. */
    public void copyTo(OutputStream out) throws IOException {
        if (Files.exists(path())) {
            Files.copy(path(), out);
            out.flush();
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path());
        Files.delete(directory);
    }
}

package io.murmur.sidecar.os.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates directories in {@code java.io.tmpdir}. The JDK's own method ignores a value that is set after the start. */
public final class TemporaryDirectory {
    private TemporaryDirectory() {}

    public static Path create(String prefix) throws IOException {
        return Files.createTempDirectory(Path.of(System.getProperty("java.io.tmpdir")), prefix);
    }
}

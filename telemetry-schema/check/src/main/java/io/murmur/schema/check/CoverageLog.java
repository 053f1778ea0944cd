package io.murmur.schema.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Persists the registry coverage of one module's tests, in one file per test class. The coverage module merges the logs
 * of a build.
 */
public final class CoverageLog {
    private static final String SUFFIX = ".txt";

    private final Path folder;

    /**
     * Creates a log.
     *
     * @param folder created on the first write
     */
    public CoverageLog(Path folder) {
        this.folder = folder;
    }

    /** Replaces the recorded coverage of a test class. */
    public void write(String tests, Collection<String> exercised) throws IOException {
        Files.createDirectories(folder);
        Files.write(folder.resolve(tests + SUFFIX), exercised);
    }

    /**
     * Returns the coverage written since an instant, or empty if there is none. This excludes files from earlier
     * builds.
     */
    public Optional<List<String>> read(Instant since) throws IOException {
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        List<Path> files;
        try (Stream<Path> paths = Files.list(folder)) {
            files = paths.filter(path -> path.toString().endsWith(SUFFIX)).toList();
        }
        List<String> lines = new ArrayList<>();
        boolean any = false;
        for (Path file : files) {
            if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
                any = true;
                lines.addAll(Files.readAllLines(file));
            }
        }
        return any ? Optional.of(lines) : Optional.empty();
    }
}

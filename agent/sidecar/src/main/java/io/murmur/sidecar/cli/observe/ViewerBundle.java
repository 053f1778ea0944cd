package io.murmur.sidecar.cli.observe;

import io.murmur.disk.DurableFiles;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The built viewer: a directory of static files, which npm builds once for each version of the sources. */
final class ViewerBundle {
    private static final String BUILT = "target";
    private static final int HASH_BYTES = 6;

    private ViewerBundle() {}

    /**
     * Returns the bundle beside the sources or in the user's cache, and builds it there if there is none.
     *
     * @param scratch a directory to build in
     */
    static Optional<Path> obtain(Path sources, Path scratch, Programs programs, Consumer<String> warnings)
            throws IOException, InterruptedException {
        Path cached = cache().resolve("viewer-" + hash(sources));
        Optional<Path> built = Stream.of(sources.resolve(BUILT), cached)
                .filter(bundle -> Files.exists(bundle.resolve("index.html")))
                .findFirst();
        if (built.isPresent()) {
            return built;
        }
        if (Programs.find("npm").isEmpty()) {
            warnings.accept("no dashboards: their viewer is built with npm, which is not on the PATH;"
                    + " install Node.js (Debian and Ubuntu: `sudo apt-get install npm`)");
            return Optional.empty();
        }
        warnings.accept("building the viewer of the dashboards with npm, once; this takes a minute or two ...");
        copyFiles(sources, scratch);
        if (!programs.run(scratch, "npm", "ci", "--omit=dev") || !programs.run(scratch, "npm", "run", "build")) {
            warnings.accept("no dashboards: their viewer could not be built");
            return Optional.empty();
        }
        return Optional.of(store(scratch.resolve(BUILT), cached));
    }

    /** Returns the copy in the cache, or the bundle itself if the cache is read-only or another process was faster. */
    private static Path store(Path bundle, Path cached) {
        try {
            Path partial = Files.createTempDirectory(Files.createDirectories(cache()), "viewer.");
            copyFiles(bundle, partial);
            DurableFiles.rename(partial, cached);
            return cached;
        } catch (IOException e) {
            return bundle;
        }
    }

    private static Path cache() {
        String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return (given.isEmpty() ? InputFile.home().resolve(".cache") : Path.of(given)).resolve("murmur");
    }

    private static String hash(Path sources) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file : files(sources)) {
                digest.update(Files.readAllBytes(file));
            }
            return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Copies a directory's files, but not its subdirectories. */
    static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : files(from)) {
            DurableFiles.sync(Files.copy(file, to.resolve(from.relativize(file))));
        }
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}

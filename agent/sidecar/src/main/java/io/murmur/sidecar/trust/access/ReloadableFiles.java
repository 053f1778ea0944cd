package io.murmur.sidecar.trust.access;

import io.murmur.config.text.FileVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that is loaded from files and reloaded when they change. While the files are invalid, the last good value
 * stays in use.
 *
 * @param <T> the type of the value
 */
public final class ReloadableFiles<T> {
    private final List<Path> files;
    private final Loader<T> loader;
    private List<@Nullable FileVersion> versions;
    private String error = "";
    /** The error that the last poll returned. */
    private String reportedError = "";

    private volatile T current;

    /** Loads the value from the files. */
    @FunctionalInterface
    public interface Loader<T> {
        /**
         * Returns the value in the files.
         *
         * @throws IOException with a message for operators, if the files are invalid
         */
        T load() throws IOException;
    }

    /**
     * Loads the initial value.
     *
     * @throws IOException if the files are invalid
     */
    public ReloadableFiles(List<Path> files, Loader<T> loader) throws IOException {
        this.files = List.copyOf(files);
        this.loader = loader;
        this.versions = versions(files);
        this.current = loader.load();
    }

    private static List<@Nullable FileVersion> versions(List<Path> files) {
        List<@Nullable FileVersion> versions = new ArrayList<>();
        files.forEach(file -> versions.add(FileVersion.of(file)));
        return versions;
    }

    /** Returns the last value that loaded successfully. Thread-safe. */
    public T current() {
        return current;
    }

    /** Reloads the files if they have changed. Returns the current error, or an empty string. Not thread-safe. */
    public String poll() {
        List<@Nullable FileVersion> found = versions(files);
        boolean unchanged = found.equals(versions);
        if (unchanged && error.isEmpty()) {
            return "";
        }
        versions = found;
        try {
            current = loader.load();
            error = "";
        } catch (IOException e) {
            error = String.valueOf(e.getMessage());
        }
        // a file that just changed may be half written, so a new error is reported only at the second poll
        reportedError = unchanged || error.isEmpty() ? error : reportedError;
        return reportedError;
    }
}

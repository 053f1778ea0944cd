package io.murmur.sidecar.access;

import io.murmur.config.text.FileVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that is read from files, and again whenever they change. While the files have a fault, what was read before holds.
 *
 * @param <T> what the files say
 */
public final class FollowedFiles<T> {
    private final List<Path> files;
    private final Reading<T> reading;
    private List<@Nullable FileVersion> versions;
    private String fault = "";
    /** The fault that the last look returned. */
    private String told = "";

    private volatile T current;

    /** Reads the files. */
    @FunctionalInterface
    public interface Reading<T> {
        /**
         * Returns what the files say.
         *
         * @throws IOException with a message for operators, if the files have a fault
         */
        T read() throws IOException;
    }

    /**
     * Reads the files for the first time.
     *
     * @throws IOException if they have a fault
     */
    public FollowedFiles(List<Path> files, Reading<T> reading) throws IOException {
        this.files = List.copyOf(files);
        this.reading = reading;
        this.versions = versions(files);
        this.current = reading.read();
    }

    private static List<@Nullable FileVersion> versions(List<Path> files) {
        List<@Nullable FileVersion> versions = new ArrayList<>();
        files.forEach(file -> versions.add(FileVersion.of(file)));
        return versions;
    }

    /** Returns what the files said when they last had no fault. For any thread. */
    public T now() {
        return current;
    }

    /** Reads the files if they have changed. Returns what is wrong with them; empty if nothing is. For one thread. */
    public String look() {
        List<@Nullable FileVersion> found = versions(files);
        boolean isSame = found.equals(versions);
        if (isSame && fault.isEmpty()) {
            return "";
        }
        versions = found;
        try {
            current = reading.read();
            fault = "";
        } catch (IOException e) {
            fault = String.valueOf(e.getMessage());
        }
        // files that change may be half written, so another fault counts at the second look
        told = isSame || fault.isEmpty() ? fault : told;
        return told;
    }
}

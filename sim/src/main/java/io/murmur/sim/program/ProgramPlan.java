package io.murmur.sim.program;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The program that every agent of a scenario runs.
 *
 * @param type the name of its class, or a source file; empty for no program
 * @param path where to find the class: jars and directories, separated as in a class path, or a source file
 * @param voters how many of the first agents vote, or {@link #VOTERS_AS_NEEDED}
 * @param durationNanos how long the programs run; 0 until they are idle
 * @param timeoutNanos the wall-clock time after which a callback counts as hung; 0 for no limit
 */
public record ProgramPlan(
        String type, String path, Map<String, String> settings, int voters, long durationNanos, long timeoutNanos) {
    /** Selects a few voters if the program handles questions, and otherwise none. */
    public static final int VOTERS_AS_NEEDED = -1;

    public static final int VOTERS_MAX = 160;

    public static final Duration DURATION_MAX = Duration.ofHours(24);

    public static final ProgramPlan NONE = new ProgramPlan("", "", Map.of(), VOTERS_AS_NEEDED, 0, 10_000_000_000L);

    static final String SOURCE_SUFFIX = ".java";

    public ProgramPlan {
        settings = settings.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** Returns whether any part of a program is configured. */
    public boolean isSet() {
        return !equals(NONE);
    }

    /** Returns the files and directories from which the program is loaded. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>();
        if (type.endsWith(SOURCE_SUFFIX)) {
            files.add(Path.of(type));
        }
        for (String part : path.split(File.pathSeparator, -1)) {
            if (!part.isEmpty()) {
                files.add(Path.of(part));
            }
        }
        return files;
    }
}

package io.murmur.sim.program;

import static io.murmur.sim.format.Key.Unit.DURATION;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The program that every agent of a scenario runs. */
public record ProgramPlan(
        @Key(
                value = "the full name of a class that implements `Program`, or a `.java` file",
                name = "class",
                range = "text",
                example = "demo.Greeter")
        String type,

        @Key(
                value = "the jars and directories that contain the class, separated by `:`",
                range = "text",
                example = "greeter.jar")
        String path,

        @Key(value = "what the program's constructor reads", range = "names with values", example = "{period: 2s}")
        Map<String, String> settings,

        @Key(
                value = "how many of the first agents vote; 4 are needed if the class overrides `onQuestion`",
                byDefault = "" + ProgramPlan.VOTERS_AS_NEEDED,
                max = ProgramPlan.VOTERS_MAX,
                shownDefault = "as needed",
                example = "7")
        int voters,

        @Key(
                value = "the simulated time for which the programs run, which extends `roundsMax`; `0s` for until"
                        + " they are idle, but at most a minute after the last fault or write",
                name = "duration",
                unit = DURATION,
                max = ProgramPlan.SECONDS_MAX,
                range = "up to 24h")
        long durationNanos,

        @Key(
                value = "the real time after which a callback counts as hung; `0s` for no limit, as in a debugger",
                name = "timeout",
                byDefault = "10s",
                unit = DURATION,
                max = ProgramPlan.SECONDS_MAX,
                range = "up to 24h")
        long timeoutNanos) {
    /** Selects a few voters if the program handles questions, and otherwise none. */
    public static final int VOTERS_AS_NEEDED = -1;

    public static final int VOTERS_MAX = 160;

    public static final long SECONDS_MAX = 24 * 3_600;

    public static final ProgramPlan NONE = Property.defaults(ProgramPlan.class);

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

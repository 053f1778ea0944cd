package io.murmur.sim.cli;

import io.murmur.config.ConfigDuration;
import io.murmur.sim.program.ProgramPlan;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give every agent a program. Each overrides the scenario's key. */
final class ProgramOptions {
    @Option(
            names = "--program",
            paramLabel = "CLASS",
            description = "Runs this Java class at every agent. With a JDK, it may be a .java file.")
    @Nullable
    String type;

    @Option(
            names = "--program-path",
            paramLabel = "PATH",
            description = "The jars and directories that contain the program, separated by colons.")
    @Nullable
    String path;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "A setting of the program. May be repeated.")
    List<String> settings = new ArrayList<>();

    @Option(
            names = "--voters",
            paramLabel = "V",
            description = "How many of the first agents vote on the program's questions. Default 4 if it overrides"
                    + " onQuestion, otherwise 0.")
    @Nullable
    Integer voters;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "Simulated time for which the program runs, such as 30s. Default: until it is idle, but at"
                    + " most a minute after the scenario's last fault or write.")
    @Nullable
    String duration;

    /** Returns a scenario with these options. Throws {@link IllegalArgumentException} if one is malformed. */
    Scenario applyTo(Scenario scenario) {
        if (voters != null && (voters < 0 || voters > ProgramPlan.VOTERS_MAX)) {
            throw new IllegalArgumentException(
                    "--voters " + voters + " must be between 0 and " + ProgramPlan.VOTERS_MAX);
        }
        ProgramPlan plan = scenario.program();
        Map<String, String> values = new LinkedHashMap<>(plan.settings());
        values.putAll(values());
        return scenario.withProgram(new ProgramPlan(
                type == null ? plan.type() : type,
                path == null ? plan.path() : path,
                values,
                voters == null ? plan.voters() : voters,
                duration == null ? plan.durationNanos() : nanos(duration),
                plan.timeoutNanos()));
    }

    private Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        for (String setting : settings) {
            String[] sides = setting.split("=", 2);
            if (sides.length < 2 || sides[0].isEmpty()) {
                throw new IllegalArgumentException("--set " + setting + ": expected NAME=VALUE");
            }
            if (values.put(sides[0], sides[1]) != null) {
                throw new IllegalArgumentException("--set " + sides[0] + " is given twice");
            }
        }
        return values;
    }

    private static long nanos(String text) {
        String expected = "--duration " + text + " must be a time such as 400ms, 30s or 5m, and at most 24h";
        Duration time;
        try {
            time = Duration.ofNanos(ConfigDuration.parse(text).nanos());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IllegalArgumentException(expected, e);
        }
        if (time.compareTo(Duration.ofSeconds(ProgramPlan.SECONDS_MAX)) > 0) {
            throw new IllegalArgumentException(expected);
        }
        return time.toNanos();
    }

    /** Adds the options that were given. */
    void addTo(Map<String, String> given) {
        SwarmOptions.putIfSet(given, "program", type);
        SwarmOptions.putIfSet(given, "program-path", path);
        values().forEach((name, value) -> given.put(RunRequest.SETTING + name, value));
        SwarmOptions.putIfSet(given, "voters", voters);
        SwarmOptions.putIfSet(given, "duration", duration);
    }

    /** Fills in missing options from those of an earlier run. */
    void adopt(Map<String, String> earlier) {
        type = type == null ? earlier.get("program") : type;
        path = path == null ? earlier.get("program-path") : path;
        voters = voters == null && earlier.containsKey("voters") ? Integer.valueOf(earlier.get("voters")) : voters;
        duration = duration == null ? earlier.get("duration") : duration;
        Map<String, String> own = values();
        earlier.forEach((option, value) -> {
            String name = option.substring(Math.min(option.length(), RunRequest.SETTING.length()));
            if (option.startsWith(RunRequest.SETTING) && !own.containsKey(name)) {
                settings.add(name + "=" + value);
            }
        });
    }
}

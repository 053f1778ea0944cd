package io.murmur.sim.cli;

import io.murmur.sim.sweep.Part;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options for forecasts and sweeps. */
final class WhatIfOptions {
    /** The options that can be combined with {@code --like}; others would have no effect. */
    private static final Set<String> ALLOWED_WITH_LIKE = Set.of(
            "--like",
            "--zones",
            "--latency",
            "--zone-latency",
            "--agents",
            "--fanout",
            "--topology",
            "--loss",
            "--seed",
            "--runs",
            "--threads",
            "--json",
            "--sweep",
            "--csv",
            "--report",
            "--part",
            "--part-index",
            "--progress");

    /** The options that can be combined with a sweep of a scenario. */
    private static final Set<String> ALLOWED_WITH_SWEEP = Set.of(
            "--sweep",
            "--csv",
            "--report",
            "--part",
            "--part-index",
            "--scenario",
            "--with",
            "--program",
            "--program-path",
            "--set",
            "--voters",
            "--duration",
            "--agents",
            "--fanout",
            "--topology",
            "--bootstrap",
            "--timing",
            "--loss",
            "--liars",
            "--behaviour",
            "--pair-keys",
            "--until",
            "--seed",
            "--runs",
            "--threads",
            "--json",
            "--progress");

    private static final Set<String> REQUIRE_LIKE = Set.of("--zones", "--latency", "--zone-latency");

    private static final Set<String> REQUIRE_SWEEP = Set.of("--csv", "--part", "--part-index");

    @Option(
            names = "--like",
            paramLabel = "FILE|URL",
            description =
                    "Forecasts write propagation, failure detection and leader failover times for agents with this"
                            + " configuration (murmur.yaml). Given the URL of a running agent's API, forecasts that"
                            + " agent's swarm, a larger one and a busier one.")
    @Nullable
    String like;

    @Option(names = "--zones", paramLabel = "Z", description = "With --like: number of zones. Default 1.")
    @Nullable
    Integer zones;

    @Option(
            names = "--latency",
            paramLabel = "TIME",
            description = "With --like: median one-way latency within a zone; the 99th percentile is four"
                    + " times as high. Default 500us.")
    @Nullable
    String latency;

    @Option(
            names = "--zone-latency",
            paramLabel = "TIME",
            description = "With --like: median one-way latency between zones. Default 1ms.")
    @Nullable
    String zoneLatency;

    @Option(
            names = "--sweep",
            paramLabel = "NAME=VALUES",
            description = "Runs each value of an option or of a scenario's key, such as fanout=2..6 or"
                    + " faults.0.share=0.1,0.3, with --runs seeds each. Repeat it to run every combination. With --like,"
                    + " it takes settings instead of keys, such as gossip.interval=100ms,1s. With --json FILE, an"
                    + " interrupted sweep can be resumed.")
    String[] sweep = {};

    @Option(names = "--csv", paramLabel = "FILE", description = "With --sweep: also writes the table as CSV.")
    @Nullable
    Path csv;

    @Option(
            names = "--part",
            paramLabel = "I/N",
            description =
                    "With --sweep: runs only part I of N, from 1/N to N/N, for `murmur sim merge`. Needs --json,"
                            + " which may then be a directory. Exits with 0 once its runs have finished, whatever their outcome.")
    @Nullable
    String part;

    @Option(
            names = "--part-index",
            paramLabel = "I/N",
            description = "As --part, but I counts from 0, as the index of a Kubernetes Job does.")
    @Nullable
    String partIndex;

    /** Returns the requested part of the sweep, or null if all of it is to run. */
    @Nullable
    Part part(CommandLine command) {
        try {
            return part != null ? Part.parse(part, 1) : partIndex != null ? Part.parse(partIndex, 0) : null;
        } catch (IllegalArgumentException e) {
            String option = part != null ? "--part " + part : "--part-index " + partIndex;
            throw new ParameterException(command, option + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether a forecast or sweep was requested. */
    boolean isRequested() {
        return like != null || sweep.length > 0;
    }

    /** Rejects options that would have no effect. */
    void check(CommandLine command) {
        for (OptionSpec option : command.getParseResult().matchedOptions()) {
            String name = option.longestName();
            if (like != null && !ALLOWED_WITH_LIKE.contains(name)) {
                throw new ParameterException(command, name + " cannot be combined with --like");
            }
            if (like == null && REQUIRE_LIKE.contains(name)) {
                throw new ParameterException(command, name + " needs --like");
            }
            if (sweep.length == 0 && (REQUIRE_SWEEP.contains(name) || (like != null && name.equals("--report")))) {
                throw new ParameterException(command, name + " needs --sweep");
            }
            if (like == null && sweep.length > 0 && !ALLOWED_WITH_SWEEP.contains(name)) {
                throw new ParameterException(command, name + " cannot be combined with --sweep");
            }
        }
        checkPart(command);
    }

    private void checkPart(CommandLine command) {
        if (part != null && partIndex != null) {
            throw new ParameterException(command, "--part and --part-index are mutually exclusive");
        }
        if (part(command) != null && !command.getParseResult().hasMatchedOption("--json")) {
            throw new ParameterException(command, "a part needs --json, the file or directory for its runs");
        }
        if (part(command) != null && like != null && ObservedSwarm.isUrl(like)) {
            throw new ParameterException(
                    command, "--like URL cannot run in parts, because each would get other measurements");
        }
    }
}

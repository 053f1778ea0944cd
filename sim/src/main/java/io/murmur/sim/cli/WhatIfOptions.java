package io.murmur.sim.cli;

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
            "--progress");

    /** The options that can be combined with a sweep of a scenario. */
    private static final Set<String> ALLOWED_WITH_SWEEP = Set.of(
            "--sweep",
            "--csv",
            "--scenario",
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
            paramLabel = "OPTION=VALUES",
            description = "Runs each value of an option, such as fanout=2..6 or loss=0,0.1,0.3, with --runs seeds each."
                    + " Repeat it to run every combination. With --like, settings can be swept too, such as"
                    + " gossip.interval=100ms,1s. With --json FILE, an interrupted sweep can be resumed.")
    String[] sweep = {};

    @Option(names = "--csv", paramLabel = "FILE", description = "With --sweep: also writes the table as CSV.")
    @Nullable
    Path csv;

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
            if (like == null && sweep.length > 0 && !ALLOWED_WITH_SWEEP.contains(name)) {
                throw new ParameterException(command, name + " cannot be combined with --sweep");
            }
        }
        if (csv != null && sweep.length == 0) {
            throw new ParameterException(command, "--csv needs --sweep");
        }
        String obstacle = csv == null ? null : ResultPrinter.whyUnwritable(csv);
        if (obstacle != null) {
            throw new ParameterException(command, "--csv " + csv + " " + obstacle);
        }
    }
}

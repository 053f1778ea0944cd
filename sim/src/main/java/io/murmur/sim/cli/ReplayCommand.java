package io.murmur.sim.cli;

import io.murmur.sim.report.JsonResults;
import io.murmur.sim.report.ProgressLine;
import io.murmur.sim.report.TraceTree;
import io.murmur.sim.report.TracingTable;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.signal.RunIdentity;
import io.murmur.sim.signal.SpanRecorder;
import io.murmur.sim.signal.SpanSelection;
import io.murmur.sim.signal.SwarmSignals;
import io.murmur.sim.signal.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Repeats a simulation and shows every operation of selected agents and rounds as a span. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        description = "Repeats a simulation with its original options and shows every operation of the selected agents"
                + " and rounds as a span, grouped by trace.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the run hash matches, if one was given, and all spans were shown",
            "1:the run hash differs, or spans were dropped",
            "2:invalid command or scenario"
        })
final class ReplayCommand extends CliCommand {
    private static final int SPANS_MAX = 200_000;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:\\.\\.(\\d{1,9}))?");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{16}");

    @Option(
            names = "--agents",
            required = true,
            split = ",",
            paramLabel = "A",
            description = "Agents to trace: indices from 0, or ranges such as 20..29.")
    String[] agents = {};

    @Option(
            names = "--rounds",
            required = true,
            paramLabel = "R..S",
            description = "Round or range of rounds to trace. Rounds count from 1; 0 is before the first.")
    String rounds = "";

    @Option(
            names = "--of",
            paramLabel = "FILE",
            description = "A result written by --json. Supplies the options, seed and hash that are not given here.")
    @Nullable
    Path of;

    @Option(names = "--hash", paramLabel = "H", description = "Expected run hash.")
    @Nullable
    String hash;

    @Option(
            names = "--swarm",
            paramLabel = "N",
            description = "Number of agents in the swarm. Default 1,000,000, or the scenario's.")
    @Nullable
    Integer size;

    @Mixin
    SwarmOptions swarm = new SwarmOptions();

    @Override
    public Integer call() throws IOException {
        refuseEarlierOptions("options must follow `replay`");
        if (of != null) {
            adopt(of);
        }
        swarm.check("--swarm", size);
        if (hash != null && !HASH.matcher(hash).matches()) {
            throw swarm.usageError("--hash " + hash + " must be 16 hexadecimal digits");
        }
        Scenario chosen = swarm.scenario(size);
        Options options = swarm.options(swarm.seed(chosen), Options.End.QUIET);
        Window window = window(chosen);
        SpanRecorder recorder = new SpanRecorder(SPANS_MAX);
        RunIdentity identity = swarm.identity(chosen, options);
        try (SwarmSignals signals = new SwarmSignals(identity, SpanSelection.of(window), swarm.receiver(), recorder)) {
            Result result;
            try (ProgressLine progress = swarm.showProgress()) {
                result = Simulation.run(swarm.withChaos(chosen, options.seed()), options, progress.text(), signals);
            }
            return show(result, identity, window, recorder);
        }
    }

    private int show(Result result, RunIdentity identity, Window window, SpanRecorder recorder) {
        if (swarm.otlp == null) {
            new TraceTree(out(), window, identity.ids(), result.places()).print(recorder.spans());
        }
        new TracingTable(out()).print(result.tracing(), result.total().swarmSeconds());
        if (result.tracing().spansDropped() > 0) {
            String hint = swarm.otlp == null ? "select fewer agents or rounds" : "the receiver rejected them";
            out().printf("%,d spans are not shown: %s%n", result.tracing().spansDropped(), hint);
        }
        result.violations().forEach(violation -> out().println("VIOLATED: " + violation));
        String actual = HexFormat.of().toHexDigits(result.runHash());
        boolean same = hash == null || hash.equals(actual);
        if (hash == null) {
            out().println("Run hash " + actual + "; no expected hash was given.");
        } else if (same) {
            out().println("Run hash matches: " + actual + ".");
        } else {
            out().println("RUN HASH MISMATCH: got " + actual + ", expected " + hash + ".");
        }
        out().flush();
        return same && result.tracing().spansDropped() == 0 ? 0 : 1;
    }

    /** Fills in missing options from a JSON result. */
    private void adopt(Path file) {
        try {
            JsonResults.Origin origin = JsonResults.origin(file, swarm.seed);
            swarm.adopt(origin.given());
            swarm.seed = origin.seed();
            size = size == null ? origin.agents() : size;
            hash = hash == null ? origin.runHash() : hash;
        } catch (IOException | IllegalArgumentException unusable) {
            throw swarm.usageError("--of " + file + " is not a simulation result: " + unusable.getMessage());
        }
    }

    private Window window(Scenario chosen) {
        BitSet chosenAgents = new BitSet();
        for (String each : agents) {
            int[] range = range("--agents", each);
            if (range[1] >= chosen.capacity()) {
                throw swarm.usageError(
                        "--agents " + each + ": indices must be between 0 and " + (chosen.capacity() - 1));
            }
            chosenAgents.set(range[0], range[1] + 1);
        }
        int[] when = range("--rounds", rounds);
        return new Window(
                chosenAgents, when[0], when[1], chosen.settings().gossip().intervalNanos());
    }

    private int[] range(String option, String text) {
        Matcher matcher = RANGE.matcher(text.strip());
        if (!matcher.matches()) {
            throw swarm.usageError(option + " " + text + " is neither a number nor a range such as 3..5");
        }
        int first = Integer.parseInt(matcher.group(1));
        int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
        if (last < first) {
            throw swarm.usageError(option + " " + text + " ends before it starts");
        }
        return new int[] {first, last};
    }
}

package io.murmur.sim.cli;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.program.ProgramHungException;
import io.murmur.sim.report.ProgressLine;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.run.SavedRun;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.PrintedScenario;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.signal.OperationTracer;
import io.murmur.sim.signal.SpanSelection;
import io.murmur.sim.signal.SwarmSignals;
import io.murmur.sim.signal.TracingMode;
import io.murmur.sim.sweep.Part;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code murmur sim} command, which simulates a swarm with the production protocol code. */
@Command(
        name = "murmur sim",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        subcommands = {ReplayCommand.class, MergeCommand.class, DecideCommand.class, SearchCommand.class},
        description =
                "Simulates up to millions of agents in one process, running the agent's protocol code on a virtual"
                        + " network in virtual time. A seed gives the same run on any number of threads.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every invariant and expectation held",
            "1:an invariant or expectation was violated, or the program failed",
            "2:invalid command or scenario",
            "4:standard output cannot be written"
        })
public final class SimCommand extends CliCommand {
    private static final Logger LOG = System.getLogger(SimCommand.class.getName());

    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--agents",
            paramLabel = "N",
            description = "Number of agents; the final number if a fraction joins each round. Default 1,000,000, or the"
                    + " scenario's.")
    @Nullable
    Integer agents;

    @Mixin
    SwarmOptions swarm = new SwarmOptions();

    @Mixin
    WhatIfOptions whatIf = new WhatIfOptions();

    @Option(
            names = "--runs",
            paramLabel = "R",
            defaultValue = "1",
            description = "Number of runs, with consecutive seeds starting at S. Default 1.")
    int runs;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            defaultValue = "protocol",
            description = "protocol (default): the real protocol; rumor: an abstract model with one bit per agent.")
    Model model = Model.PROTOCOL;

    @Mixin
    ShrinkOptions shrink = new ShrinkOptions();

    @Option(
            names = "--print-scenario",
            description = "Prints a scenario that documents every key, or the one that --scenario names, and exits.")
    boolean printScenario;

    @Option(names = "--list-scenarios", description = "Lists the ready scenarios, and exits.")
    boolean listScenarios;

    @Option(names = "--json", paramLabel = "FILE", description = "Also writes the result as JSON.")
    @Nullable
    Path json;

    @Option(
            names = "--heap",
            description = "Measures the heap per agent, which is printed for 10,000 agents or more. --json and --report"
                    + " imply it, unless the scenario has operations.")
    boolean heap;

    @Mixin
    SnapshotOptions snapshots = new SnapshotOptions();

    @Mixin
    RecordingOptions records = new RecordingOptions();

    @Option(
            names = "--tracing",
            paramLabel = "MODE",
            description =
                    "off (default); counted: metrics only; sampled (default with --otlp): metrics, and spans for a"
                            + " fraction of the traces; all: a span for every operation, with a bounded sample exported.")
    @Nullable
    TracingMode tracing;

    @Option(
            names = "--spans",
            paramLabel = "SHARE",
            defaultValue = "0.001",
            description = "Fraction of traces to sample with --tracing sampled. Default 0.001.")
    double spans;

    @Option(
            names = "--realtime",
            description = "With --otlp, runs no faster than the simulated clock, so that dashboards show true rates.")
    boolean realtime;

    /** The level of detail of the simulation. */
    enum Model {
        PROTOCOL,
        RUMOR
    }

    @Override
    public Integer call() throws IOException {
        if (printScenario || listScenarios) {
            return print();
        }
        check();
        if (whatIf.isRequested()) {
            SweepOutput files = new SweepOutput(json, whatIf.csv, records.report);
            Part part = whatIf.part(command());
            return new WhatIf(swarm, whatIf, agents, runs, files, part).run(out(), err()) ? 0 : 1;
        }
        Scenario restored = snapshots.scenario(swarm, err());
        Scenario chosen = restored == null ? swarm.scenario(agents) : restored;
        if (chosen.program().isSet() && snapshots.save != null) {
            throw swarm.usageError("--save cannot be combined with a program: its objects cannot be saved");
        }
        if (chosen.latencyIsUnused()) {
            err().println("murmur sim: network.latency has no effect with timing lockstep; use --timing network");
        }
        return (model == Model.RUMOR ? rumor(chosen) : protocol(chosen)) ? 0 : 1;
    }

    /** Prints a scenario or their list. Other options are rejected because the output would not reflect them. */
    private int print() {
        String name = listScenarios ? null : swarm.scenario;
        if (command().getParseResult().matchedOptions().size() > (name == null ? 1 : 2)) {
            throw swarm.usageError(
                    listScenarios
                            ? "--list-scenarios cannot be combined with other options"
                            : "--print-scenario can be combined only with --scenario");
        }
        if (name != null) {
            swarm.scenario(null); // reports an unknown name
            out().print(ControlCharacters.escapeKeepingLayout(
                    ScenarioReader.text(name).replace("\r\n", "\n")));
        } else {
            out().print(listScenarios ? PrintedScenario.list() : PrintedScenario.text());
        }
        out().flush();
        return 0;
    }

    private void check() {
        if (runs < 1 || runs > 1_000_000) {
            throw swarm.usageError("--runs " + runs + " must be between 1 and 1000000");
        }
        swarm.check("--agents", agents);
        if (!(spans >= 0 && spans <= 1)) {
            throw swarm.usageError("--spans " + spans + " must be between 0 and 1");
        }
        if (tracing == TracingMode.OFF && swarm.otlp != null) {
            throw swarm.usageError("--tracing off cannot be combined with --otlp");
        }
        if (realtime && swarm.otlp == null) {
            throw swarm.usageError("--realtime needs --otlp");
        }
        String error = shrink.validate();
        if (error != null) {
            throw swarm.usageError(error);
        }
        whatIf.check(command());
        snapshots.check(command(), runs);
        Map<String, Path> files = records.files();
        if (snapshots.save != null) {
            files.put("--save", snapshots.save);
        }
        if (whatIf.csv != null) {
            files.put("--csv", whatIf.csv);
        }
        if (json != null) {
            Part part = whatIf.part(command());
            json = part != null && Files.isDirectory(json) ? json.resolve(part.fileName()) : json;
            files.put("--json", json);
        }
        if (records.live != null && (records.live < 0 || records.live > PORT_MAX)) {
            throw swarm.usageError("--live " + records.live + " must be between 0 and " + PORT_MAX);
        }
        ResultPrinter.check(files).ifPresent(obstacle -> {
            throw swarm.usageError(obstacle);
        });
    }

    private boolean protocol(Scenario chosen) {
        Map<String, String> given = swarm.given(agents);
        if (snapshots.from != null) {
            given.put("from", snapshots.from.toString());
        }
        RunRequest request = new RunRequest(chosen, swarm.scenarioText(), given, runs);
        ResultPrinter report = new ResultPrinter(out(), request, json, records);
        Thread interrupted = new Thread(report::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try (RecordingOptions recorded = records) {
            open(recorded, request);
            playAll(chosen, request, report);
            boolean passed = report.finish();
            Result failed = report.failed();
            if (failed == null && shrink.file != null) {
                out().println("No run failed, so --shrink wrote no file.");
                out().flush();
            } else if (failed != null) {
                shrink.shrink(swarm.withChaos(chosen, failed.options().seed()), failed, out());
            }
            return passed;
        } finally {
            unhook(interrupted);
        }
    }

    /** Returns the options of a run, which does no more than its outputs need. */
    private Options options(Scenario chosen, long seed) {
        boolean isRecorded = json != null || records.any() != null || snapshots.save != null || spanSelection() != null;
        boolean recovers = !chosen.faults().isEmpty() || swarm.chaos != null;
        Options options = swarm.options(seed, isRecorded || recovers ? Options.End.QUIET : Options.End.HELD);
        boolean writesResult = json != null || records.report != null;
        // a full collection takes longer than an operation
        boolean measures = heap || (writesResult && chosen.operations().isEmpty());
        return measures ? options.measuringHeap() : options;
    }

    private void open(RecordingOptions recorded, RunRequest request) {
        try {
            recorded.open(request, err());
        } catch (IOException e) {
            throw swarm.usageError("--live " + recorded.live + ": " + e.getMessage());
        }
    }

    /** Removes a shutdown hook, unless the JVM is already shutting down. */
    static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            LOG.log(Level.DEBUG, "the JVM is already shutting down", ending);
        }
    }

    private void playAll(Scenario chosen, RunRequest request, ResultPrinter report) {
        long seed = swarm.seed(chosen);
        try (ProgressLine progress = swarm.showProgress()) {
            for (int run = 0; run < runs; run++, seed++) {
                progress.text().runs(run, runs);
                report.add(play(chosen, options(chosen, seed), progress.text()));
            }
        } catch (ProgramHungException hung) {
            report.finish();
            throw hung.withReplay(request.command(seed));
        }
    }

    private Result play(Scenario chosen, Options options, Progress progress) {
        SavedRun saved = snapshots.saved();
        if (saved != null) {
            Options resumed = SnapshotOptions.options(saved, options);
            return Simulation.resume(saved, snapshots.next(), resumed, progress, snapshots.checkpointer());
        }
        SpanSelection selection = spanSelection();
        Scenario played = swarm.withChaos(chosen, options.seed());
        RunObserver recorder = records.next(played);
        if (selection == null) {
            OperationTracer none = OperationTracer.disabled((first, count) -> EventSink.none());
            return Simulation.run(played, options, progress, none, recorder, snapshots.checkpointer());
        }
        try (SwarmSignals signals =
                new SwarmSignals(swarm.identity(chosen, options), selection, swarm.receiver(), null)) {
            if (realtime) {
                signals.pace();
            }
            return Simulation.run(played, options, progress, signals, recorder, snapshots.checkpointer());
        }
    }

    private @Nullable SpanSelection spanSelection() {
        TracingMode byDefault = swarm.otlp == null ? TracingMode.OFF : TracingMode.SAMPLED;
        return switch (tracing == null ? byDefault : tracing) {
            case OFF -> null;
            case COUNTED -> SpanSelection.counted();
            case SAMPLED -> SpanSelection.sampled(spans);
            case ALL -> SpanSelection.all();
        };
    }

    /** Returns a requested feature that the abstract model does not support, or null. */
    private @Nullable String unsupported(Scenario chosen) {
        if (chosen.program().isSet()) {
            return "a program";
        }
        if (tracing != null || swarm.otlp != null) {
            return "tracing";
        }
        if (records.any() != null || snapshots.save != null) {
            return records.any() == null ? "--save" : records.any();
        }
        if (heap) {
            return "--heap";
        }
        if (swarm.chaos != null || shrink.file != null) {
            return swarm.chaos != null ? "--chaos" : "--shrink";
        }
        return swarm.end != null ? "--until" : RumorModel.unsupported(chosen);
    }

    private boolean rumor(Scenario chosen) throws IOException {
        String unsupported = unsupported(chosen);
        if (unsupported != null) {
            throw swarm.usageError("--model rumor does not support " + unsupported);
        }
        return new RumorModel(chosen, swarm.seed(chosen)).run(runs, out(), json);
    }
}

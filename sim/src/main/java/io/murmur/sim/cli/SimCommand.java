package io.murmur.sim.cli;

import io.murmur.sim.engine.EventSink;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Chronicler;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.SavedRun;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.PrintedScenario;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.signal.Choice;
import io.murmur.sim.signal.SwarmSignals;
import io.murmur.sim.signal.TracingMode;
import io.murmur.sim.signal.Witness;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulates a swarm with the very code that runs in production. */
@Command(
        name = "murmur sim",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        subcommands = {ReplayCommand.class, DecideCommand.class},
        description =
                "Simulates a swarm of agents, up to millions, in one process: the same protocol code that an agent"
                        + " runs, on a virtual network and in virtual time. One seed, one run, on any number of threads.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every invariant and expectation held",
            "1:one did not",
            "2:the command or scenario is wrong",
            "4:standard output cannot be written"
        })
public final class SimCommand implements Callable<Integer> {
    private static final Logger LOG = System.getLogger(SimCommand.class.getName());

    private static final int PORT_MAX = 65_535;

    @Spec
    @Nullable
    CommandSpec spec;

    @Option(
            names = "--agents",
            paramLabel = "N",
            description =
                    "Agents, in the end where a share joins each round; 1,000,000 unless a scenario says otherwise.")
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
            description = "Runs, with seeds from S on. Default 1.")
    int runs;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            defaultValue = "protocol",
            description = "protocol (default): the agents themselves; rumor: an abstract model of one bit per agent.")
    Model model = Model.PROTOCOL;

    @Mixin
    ShrinkOptions shrink = new ShrinkOptions();

    @Option(names = "--print-scenario", description = "Prints a scenario with every key explained, and ends.")
    boolean printScenario;

    @Option(names = "--json", paramLabel = "FILE", description = "Writes the result as JSON, too.")
    @Nullable
    Path json;

    @Mixin
    SnapshotOptions snapshots = new SnapshotOptions();

    @Mixin
    RecordOptions records = new RecordOptions();

    @Option(
            names = "--tracing",
            paramLabel = "MODE",
            description = "off (default); counted: every operation in the metrics; sampled (default with --otlp): a"
                    + " share of them spans, too; all: each a span, and a bounded sample exported.")
    @Nullable
    TracingMode tracing;

    @Option(
            names = "--spans",
            paramLabel = "SHARE",
            defaultValue = "0.001",
            description = "Share of the traces that become spans, with --tracing sampled. Default 0.001.")
    double spans;

    /** What is simulated. */
    enum Model {
        PROTOCOL,
        RUMOR
    }

    @Override
    public Integer call() throws IOException {
        if (printScenario) {
            return print();
        }
        check();
        if (whatIf.isAsked()) {
            return new WhatIf(swarm, whatIf, agents, runs, json).answer(out(), err()) ? 0 : 1;
        }
        Scenario begun = snapshots.scenario(swarm, err());
        Scenario chosen = begun == null ? swarm.scenario(agents) : begun;
        if (chosen.latencyIsUnused()) {
            err().println("murmur sim: network.latency has no effect with timing lockstep; --timing network uses it");
        }
        return (model == Model.RUMOR ? rumor(chosen) : protocol(chosen)) ? 0 : 1;
    }

    /** Prints the keys of scenarios. With other options, it would look as if they were in what is printed. */
    private int print() {
        if (spec().commandLine().getParseResult().matchedOptions().size() > 1) {
            throw swarm.wrong("--print-scenario takes no other option");
        }
        out().print(PrintedScenario.text());
        out().flush();
        return 0;
    }

    private void check() {
        if (runs < 1 || runs > 1_000_000) {
            throw swarm.wrong("--runs " + runs + " is not within 1 to 1000000");
        }
        swarm.check("--agents", agents);
        if (!(spans >= 0 && spans <= 1)) {
            throw swarm.wrong("--spans " + spans + " is not a share, 0 to 1");
        }
        if (tracing == TracingMode.OFF && swarm.otlp != null) {
            throw swarm.wrong("--tracing off tells nothing, and --otlp names a receiver");
        }
        String mistake = shrink.mistake();
        if (mistake != null) {
            throw swarm.wrong(mistake);
        }
        whatIf.check(spec().commandLine());
        snapshots.check(spec().commandLine(), runs);
        Map<String, Path> files = records.files();
        if (snapshots.save != null) {
            files.put("--save", snapshots.save);
        }
        if (json != null) {
            files.put("--json", json);
        }
        if (records.live != null && (records.live < 0 || records.live > PORT_MAX)) {
            throw swarm.wrong("--live " + records.live + " is not within 0 to " + PORT_MAX);
        }
        ResultPrinter.check(files).ifPresent(obstacle -> {
            throw swarm.wrong(obstacle);
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec, "not called by picocli");
    }

    private PrintWriter out() {
        return spec().commandLine().getOut();
    }

    private PrintWriter err() {
        return spec().commandLine().getErr();
    }

    private boolean protocol(Scenario chosen) {
        Map<String, String> given = swarm.given(agents);
        if (snapshots.from != null) {
            given.put("from", snapshots.from.toString());
        }
        RunRequest asked = new RunRequest(chosen, swarm.scenarioText(), given, runs);
        ResultPrinter report = new ResultPrinter(out(), asked, json, records);
        Thread interrupted = new Thread(report::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try (RecordOptions recorded = records) {
            open(recorded, asked);
            for (int run = 0; run < runs; run++) {
                report.add(play(chosen, swarm.options(swarm.seed(chosen) + run)));
            }
            boolean passed = report.tell();
            Result failed = report.failed();
            if (failed == null && shrink.file != null) {
                out().println("Nothing failed, so --shrink wrote nothing.");
                out().flush();
            } else if (failed != null) {
                shrink.shrink(swarm.drawn(chosen, failed.options().seed()), failed, out());
            }
            return passed;
        } finally {
            unhook(interrupted);
        }
    }

    private void open(RecordOptions recorded, RunRequest asked) {
        try {
            recorded.open(asked, err());
        } catch (IOException taken) {
            throw swarm.wrong("--live " + recorded.live + ": " + taken.getMessage());
        }
    }

    /** Forgets what was to be done at an interrupt. */
    static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            LOG.log(Level.DEBUG, "interrupted at its end", ending);
        }
    }

    private Result play(Scenario chosen, Options options) {
        SavedRun saved = snapshots.saved();
        if (saved != null) {
            Options going = SnapshotOptions.options(saved, options);
            return swarm.shown(seen -> Simulation.resume(saved, snapshots.next(), going, seen, snapshots.keeper()));
        }
        Choice choice = choice();
        Chronicler chronicler = records.next(swarm.drawn(chosen, options.seed()));
        if (choice == null) {
            return swarm.play(
                    chosen,
                    options,
                    Witness.silent((first, count) -> EventSink.none()),
                    chronicler,
                    snapshots.keeper());
        }
        try (SwarmSignals signals = new SwarmSignals(swarm.subject(chosen, options), choice, swarm.receiver(), null)) {
            return swarm.play(chosen, options, signals, chronicler, snapshots.keeper());
        }
    }

    private @Nullable Choice choice() {
        TracingMode usual = swarm.otlp == null ? TracingMode.OFF : TracingMode.SAMPLED;
        return switch (tracing == null ? usual : tracing) {
            case OFF -> null;
            case COUNTED -> Choice.counted();
            case SAMPLED -> Choice.sampled(spans);
            case ALL -> Choice.all();
        };
    }

    /** Returns what was asked for and the abstract model does not have, or null. */
    private @Nullable String unsupported(Scenario chosen) {
        if (tracing != null || swarm.otlp != null) {
            return "tracing";
        }
        if (records.any() != null || snapshots.save != null) {
            return records.any() == null ? "--save" : records.any();
        }
        if (swarm.chaos != null || shrink.file != null) {
            return swarm.chaos != null ? "--chaos" : "--shrink";
        }
        return swarm.end != null ? "--until" : RumorModel.unsupported(chosen);
    }

    private boolean rumor(Scenario chosen) throws IOException {
        String unsupported = unsupported(chosen);
        if (unsupported != null) {
            throw swarm.wrong("--model rumor does not support " + unsupported);
        }
        return new RumorModel(chosen, swarm.seed(chosen)).run(runs, out(), json);
    }
}

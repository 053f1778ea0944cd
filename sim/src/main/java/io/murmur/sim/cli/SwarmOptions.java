package io.murmur.sim.cli;

import io.murmur.config.text.ControlCharacters;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.liar.Behaviour;
import io.murmur.sim.program.SwarmPrograms;
import io.murmur.sim.report.ProgressLine;
import io.murmur.sim.run.Options;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Chaos;
import io.murmur.sim.scenario.KeyOverrides;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioException;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.scenario.Topology;
import io.murmur.sim.signal.RunIdentity;
import io.murmur.telemetry.export.ExportSettings;
import java.io.Console;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that {@code sim} and {@code sim replay} share: all except the number of agents. */
final class SwarmOptions {
    static final int AGENTS_DEFAULT = 1_000_000;

    static final int FANOUT_DEFAULT = 3;

    private static final int AGENTS_MAX = 16_000_000;
    private static final int THREADS_MAX = 1_024;
    private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(5);

    @Spec(Spec.Target.MIXEE)
    @Nullable
    CommandSpec spec;

    @Option(names = "--fanout", paramLabel = "K", description = "Peers per round; 0 lets agents tune it. Default 3.")
    @Nullable
    Integer fanout;

    @Option(
            names = "--topology",
            paramLabel = "KIND",
            description = "flat (default): every agent knows every other; hierarchical: a tree of groups of about 100.")
    @Nullable
    Topology topology;

    @Option(
            names = "--bootstrap",
            paramLabel = "KIND",
            description = "How the swarm starts. known (default if flat): agents know their peers and are active, and"
                    + " a tree elects its leaders first; resting: at rest, as a real swarm between writes; elected"
                    + " (default in a tree): a resting tree; seeds: agents know a few seeds.")
    @Nullable
    Bootstrap bootstrap;

    @Option(
            names = "--timing",
            paramLabel = "KIND",
            description = "lockstep (default): synchronous rounds; network: latencies and timers.")
    @Nullable
    TimingKind timing;

    @Option(names = "--loss", paramLabel = "SHARE", description = "Fraction of datagrams lost, 0 to 1. Default 0.")
    @Nullable
    Double loss;

    @Option(
            names = "--until",
            paramLabel = "END",
            description =
                    "When a run in a tree ends. held: all agents have the update; quiet: no agent offers or resends"
                            + " it any more. Default: quiet with faults, a sweep, tracing or an output file, else held.")
    Options.@Nullable End end;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "A scenario file, or the name of a built-in scenario: workload, faults and expectations.")
    @Nullable
    String scenario;

    @Option(
            names = "--with",
            paramLabel = "KEY=VALUE",
            description = "Sets a key of the scenario, such as workload.perRound=5 or faults.0.share=0.2. Repeat it, or"
                    + " separate keys by commas. Other options, such as --loss, take precedence.")
    String[] with = {};

    @Option(
            names = "--chaos",
            paramLabel = "SHARE",
            description = "Injects random faults derived from the seed. Each kind affects this fraction of the time and"
                    + " of the agents (above 0, at most 1). Defaults to 100 agents with network timing.")
    @Nullable
    Double chaos;

    @Option(
            names = "--liars",
            paramLabel = "SHARE",
            description =
                    "Fraction of the agents that are Byzantine, from 0 to below 1: in the scenario's lie faults, or"
                            + " else throughout the run.")
    @Nullable
    Double liars;

    @Option(
            names = "--behaviour",
            paramLabel = "KIND",
            description = "What liars do: silent, hiding, accusing, flooding, colluding, impersonating, usurping,"
                    + " inventing, replaying, misrouting, forging, rigging, rigging_quietly, all or tampering."
                    + " Default: the scenario's, or hiding.")
    @Nullable
    Behaviour behaviour;

    @Option(
            names = "--pair-keys",
            arity = "0..1",
            paramLabel = "BOOLEAN",
            description = "Whether pair keys prove the sender of each datagram. Default: the scenario's, or false.")
    @Nullable
    Boolean pairKeys;

    @Mixin
    ProgramOptions program = new ProgramOptions();

    @Option(names = "--seed", paramLabel = "S", description = "Random seed. Default 1, or the scenario's.")
    @Nullable
    Long seed;

    @Option(
            names = "--threads",
            paramLabel = "T",
            description = "Number of threads; does not affect results. Default: all cores.")
    @Nullable
    Integer threads;

    @Option(
            names = "--partition-size",
            paramLabel = "P",
            defaultValue = "0",
            description = "Agents per partition; does not affect results.")
    int shardSize;

    @Option(names = "--otlp", paramLabel = "URL", description = "Exports the agents' telemetry over OTLP/HTTP.")
    @Nullable
    String otlp;

    @Option(
            names = "--progress",
            negatable = true,
            description = "Shows a progress bar and the time left on standard error. Default: a bar in a terminal, and"
                    + " otherwise a plain line every 30 s.")
    @Nullable
    Boolean progress;

    /**
     * Validates the options.
     *
     * @param option the name of the option that sets the number of agents
     * @param agents its value
     */
    void check(String option, @Nullable Integer agents) {
        if (agents != null && (agents < 2 || agents > AGENTS_MAX)) {
            throw usageError(option + " " + agents + " must be between 2 and " + AGENTS_MAX);
        }
        if (fanout != null && (fanout < 0 || fanout > GossipSettings.FANOUT_MAX)) {
            throw usageError("--fanout " + fanout + " must be between 0 and " + GossipSettings.FANOUT_MAX);
        }
        if (loss != null && !(loss >= 0 && loss <= 1)) {
            throw usageError("--loss " + loss + " must be between 0 and 1");
        }
        if (threads != null && (threads < 1 || threads > THREADS_MAX)) {
            throw usageError("--threads " + threads + " must be between 1 and " + THREADS_MAX);
        }
        if (chaos != null && !(chaos > 0 && chaos <= 1)) {
            throw usageError("--chaos " + chaos + " must be above 0 and at most 1");
        }
        if (liars != null && !(liars >= 0 && liars < 1)) {
            throw usageError("--liars " + liars + " must be at least 0 and below 1");
        }
        if (shardSize < 0) {
            throw usageError("--partition-size " + shardSize + " is negative");
        }
    }

    /** Returns the exception for invalid usage. */
    ParameterException usageError(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    /** Returns the exception for invalid usage, with a cause. */
    ParameterException usageError(String message, Throwable cause) {
        return new ParameterException(spec().commandLine(), message, cause);
    }

    /** Returns whether the user gave an option. */
    boolean isGiven(String option) {
        return spec().commandLine().getParseResult().hasMatchedOption(option);
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec, "not called by picocli");
    }

    /** Returns the scenario that the options describe, after checking that its program can run. */
    Scenario scenario(@Nullable Integer agents) {
        Scenario base = withoutProgramOptions(agents);
        try {
            Scenario chosen = program.applyTo(base);
            var _ = chosen.loadProgram();
            return chosen;
        } catch (IllegalArgumentException e) {
            throw usageError(ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        }
    }

    private Scenario withoutProgramOptions(@Nullable Integer agents) {
        try {
            return scenario == null ? update(agents) : adapted(ScenarioReader.read(scenario, overrides()), agents);
        } catch (ScenarioException e) {
            throw usageError(e.getMessage());
        } catch (IllegalArgumentException e) {
            throw usageError((scenario == null ? "" : scenario + " with these options: ") + e.getMessage());
        }
    }

    /** Returns the values of {@code --with} by their paths. */
    Map<String, String> overrides() {
        Map<String, String> overrides = new LinkedHashMap<>();
        for (String each : with.length == 0 ? with : String.join(",", with).split(",", -1)) {
            String[] sides = each.split("=", 2);
            if (sides.length < 2) {
                throw usageError("--with " + each + ": expected a key and its value, such as faults.0.share=0.2");
            }
            if (overrides.put(KeyOverrides.path(sides[0].strip()), sides[1].strip()) != null) {
                throw usageError("the key " + sides[0].strip() + " is set twice");
            }
        }
        if ("elected".equals(overrides.get("bootstrap"))) {
            overrides.putIfAbsent("topology", "hierarchical"); // as --bootstrap implies
        }
        return overrides;
    }

    /** Returns the text of the scenario, or null if there is none. */
    @Nullable
    String scenarioText() {
        return scenario == null ? null : ScenarioReader.text(scenario);
    }

    private Scenario update(@Nullable Integer agents) {
        if (chaos != null) {
            Scenario calm = Chaos.baseline(
                    agents == null ? Chaos.AGENTS_DEFAULT : agents,
                    fanout == null ? FANOUT_DEFAULT : fanout,
                    timing == null ? TimingKind.NETWORK : timing,
                    loss == null ? 0 : loss);
            return shaped(ScenarioReader.override(calm, overrides()));
        }
        Scenario update = Scenario.update(
                agents == null ? AGENTS_DEFAULT : agents,
                fanout == null ? FANOUT_DEFAULT : fanout,
                timing == null ? TimingKind.LOCKSTEP : timing,
                loss == null ? 0 : loss);
        boolean rests = word(Bootstrap.RESTING).equals(overrides().get("bootstrap")); // which needs more rounds
        Scenario shaped =
                shaped(ScenarioReader.override(rests ? update.withBootstrap(Bootstrap.RESTING) : update, overrides()));
        return overrides().containsKey("workload.from") ? shaped : shaped.afterForming();
    }

    /** Applies the options for the bootstrap, the topology, pair keys and liars. */
    private Scenario shaped(Scenario base) {
        Scenario started = base.withBootstrap(bootstrap(base));
        Scenario built = topology == null ? started : started.withTopology(topology);
        Scenario keyed = pairKeys == null ? built : built.withPairKeys(pairKeys);
        return liars == null && behaviour == null ? keyed : keyed.withLiars(liars, behaviour);
    }

    /** Returns the start that the user chose, or else the default for the final topology and size. */
    private Bootstrap bootstrap(Scenario base) {
        if (bootstrap != null) {
            return bootstrap;
        }
        return keySetsBootstrap()
                ? base.bootstrap()
                : Bootstrap.defaultFor(topology == null ? base.topology() : topology, base.agents(), base.tuning());
    }

    private boolean keySetsBootstrap() {
        return overrides().containsKey("bootstrap") || (scenario != null && ScenarioReader.setsBootstrap(scenario));
    }

    private Scenario adapted(Scenario read, @Nullable Integer agents) {
        // the default start depends on the size, so it must not limit it
        Scenario adapted = keySetsBootstrap() ? read : read.withBootstrap(Bootstrap.KNOWN);
        adapted = agents == null ? adapted : adapted.withAgents(agents);
        adapted = fanout == null ? adapted : adapted.withFanout(fanout);
        adapted = shaped(adapted);
        adapted = timing == null ? adapted : adapted.withTiming(timing);
        return loss == null ? adapted : adapted.withLoss(loss);
    }

    /** Returns the given options that affect the outcome. Together with the seed they reproduce the run. */
    Map<String, String> given(@Nullable Integer agents) {
        Map<String, String> given = new LinkedHashMap<>();
        putIfSet(given, "scenario", scenario);
        putIfSet(given, "with", with.length == 0 ? null : String.join(",", with));
        putIfSet(given, "agents", agents);
        putIfSet(given, "fanout", fanout);
        putIfSet(given, "topology", topology);
        putIfSet(given, "bootstrap", bootstrap);
        putIfSet(given, "timing", timing);
        putIfSet(given, "loss", loss);
        putIfSet(given, "chaos", chaos);
        putIfSet(given, "liars", liars);
        putIfSet(given, "behaviour", behaviour);
        putIfSet(given, "pair-keys", pairKeys);
        putIfSet(given, "until", end);
        program.addTo(given);
        return given;
    }

    /** Fills in missing options from those of an earlier run. */
    void adopt(Map<String, String> earlier) {
        scenario = scenario == null ? earlier.get("scenario") : scenario;
        with = with.length == 0 && earlier.containsKey("with") ? new String[] {earlier.get("with")} : with;
        fanout = fanout == null ? read(earlier, "fanout", Integer::valueOf) : fanout;
        topology = topology == null ? read(earlier, "topology", word -> Topology.valueOf(constant(word))) : topology;
        bootstrap =
                bootstrap == null ? read(earlier, "bootstrap", word -> Bootstrap.valueOf(constant(word))) : bootstrap;
        timing = timing == null ? read(earlier, "timing", word -> TimingKind.valueOf(constant(word))) : timing;
        loss = loss == null ? read(earlier, "loss", Double::valueOf) : loss;
        chaos = chaos == null ? read(earlier, "chaos", Double::valueOf) : chaos;
        liars = liars == null ? read(earlier, "liars", Double::valueOf) : liars;
        behaviour =
                behaviour == null ? read(earlier, "behaviour", word -> Behaviour.valueOf(constant(word))) : behaviour;
        pairKeys = pairKeys == null ? read(earlier, "pair-keys", SwarmOptions::flag) : pairKeys;
        end = end == null ? read(earlier, "until", word -> Options.End.valueOf(constant(word))) : end;
        program.adopt(earlier);
    }

    private static <T> @Nullable T read(Map<String, String> earlier, String option, Function<String, T> parser) {
        String value = earlier.get(option);
        return value == null ? null : parser.apply(value);
    }

    private static boolean flag(String word) {
        if (!word.equals("true") && !word.equals("false")) {
            throw new IllegalArgumentException("expected true or false, not " + word);
        }
        return Boolean.parseBoolean(word);
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT);
    }

    static void putIfSet(Map<String, String> given, String option, @Nullable Object value) {
        if (value != null) {
            given.put(option, value instanceof Enum<?> kind ? word(kind) : value.toString());
        }
    }

    /** Returns the command-line spelling of an enum constant. */
    static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    int threads() {
        return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    }

    /** Returns the seed of the first run. */
    long seed(Scenario chosen) {
        return seed == null ? chosen.seed() : seed;
    }

    /** Returns the scenario of the run with this seed, including the random faults of {@code --chaos}. */
    Scenario withChaos(Scenario chosen, long runSeed) {
        return chaos == null ? chosen : Chaos.addTo(chosen, chaos, runSeed);
    }

    /** Returns the run options for a seed. {@code byDefault} applies without {@code --until}. */
    Options options(long runSeed, Options.End byDefault) {
        return new Options(runSeed, threads(), shardSize, end == null ? byDefault : end);
    }

    /** Returns the identity of the run in telemetry. */
    RunIdentity identity(Scenario chosen, Options options) {
        int size = options.shardSize(chosen.capacity(), chosen.timing());
        SwarmPrograms programs = chosen.loadProgram();
        boolean voting = programs != null && programs.voters() != null;
        return new RunIdentity(
                chosen.name(),
                options.seed(),
                (chosen.capacity() + size - 1) / size,
                Population.ids(options.seed(), chosen.capacity(), voting));
    }

    /** Returns the OTLP export settings, or null without {@code --otlp}. */
    @Nullable
    ExportSettings receiver() {
        return otlp == null ? null : new ExportSettings(otlp, Map.of(), EXPORT_INTERVAL);
    }

    /** Starts to show progress on standard error. */
    ProgressLine showProgress() {
        return ProgressLine.start(spec().commandLine().getErr(), progressStyle());
    }

    @SuppressWarnings("SystemConsoleNull") // null if standard output is not a terminal and JLine is absent
    private ProgressLine.Style progressStyle() {
        if (progress != null) {
            return progress ? ProgressLine.Style.TERMINAL : ProgressLine.Style.NONE;
        }
        Console console = System.console();
        boolean isTerminal = console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
        return isTerminal ? ProgressLine.Style.TERMINAL : ProgressLine.Style.LOG;
    }
}

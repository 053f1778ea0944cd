package io.murmur.sim.cli;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.check.Violation;
import io.murmur.sim.forecast.AgentSettings;
import io.murmur.sim.program.ProgramPlan;
import io.murmur.sim.program.RandomCalls;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.scenario.KeyOverrides;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioException;
import io.murmur.sim.scenario.ScenarioWriter;
import io.murmur.sim.scenario.Shrinker;
import io.murmur.sim.search.Findings;
import io.murmur.sim.search.RandomScenario;
import io.murmur.sim.search.Search;
import io.murmur.sim.search.Space;
import io.murmur.sim.sweep.Part;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Searches random scenarios for violations. */
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        description = "Runs random scenarios, which combine sizes, workloads and faults, and end with calm minutes."
                + " Shrinks each failure, and writes it as a scenario file.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:no scenario failed", "1:a scenario failed", "2:invalid command"})
final class SearchCommand extends CliCommand {
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int AGENTS_MAX = 100_000;
    private static final int THREADS_MAX = 1_024;

    @Option(
            names = "--runs",
            paramLabel = "R",
            description = "Number of scenarios. Default 100, or unlimited with --seconds.")
    @Nullable
    Integer runs;

    @Option(names = "--seed", paramLabel = "S", description = "The first seed. Default 1.")
    Long seed = 1L;

    @Option(names = "--seconds", paramLabel = "N", description = "Starts no scenario after this time.")
    @Nullable
    Integer seconds;

    @Option(names = "--part", paramLabel = "I/N", description = "Runs only the I-th of N parts, such as 3/20.")
    String part = "1/1";

    @Option(names = "--agents-min", paramLabel = "N", description = "The smallest swarm. Default 3.")
    int agentsMin = Space.AGENTS_MIN;

    @Option(names = "--agents-max", paramLabel = "N", description = "The largest swarm. Default 400.")
    int agentsMax = Space.AGENTS_MAX;

    @Option(names = "--late", description = "Draws only trees that combine limited CPU, pauses and lost disks.")
    boolean late;

    @Option(
            names = "--data",
            description = "Draws only small swarms with full agents, expiring keys and long absences.")
    boolean data;

    @Option(
            names = "--deep",
            description = "Draws only deep trees of tiny groups, and queries them while they recover.")
    boolean deep;

    @Option(names = "--jobs", description = "Draws only small swarms beside which jobs start, leave and are killed.")
    boolean jobs;

    @Option(names = "--floods", description = "Draws only small swarms with noisy applications and too little CPU.")
    boolean floods;

    @Option(names = "--rotations", description = "Draws only small swarms whose key is rotated amid faults.")
    boolean rotations;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Takes the topology, group size, retention, forget time, entry limit and pair keys from an agent's configuration.")
    @Nullable
    Path config;

    @Option(
            names = "--with",
            paramLabel = "KEY=VALUE",
            split = ",",
            description = "Sets a key of every scenario. May be repeated.")
    Map<String, String> with = new LinkedHashMap<>();

    @Mixin
    ProgramOptions program = new ProgramOptions();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where failing scenarios are written. Default: failures.")
    Path directory = Path.of("failures");

    @Option(
            names = "--shrink-seconds",
            paramLabel = "N",
            description = "Time limit for shrinking each failure; 0 for none. Default 60.")
    int shrinkSeconds = 60;

    @Option(names = "--print", description = "Prints the scenario of the first seed, and exits.")
    boolean print;

    @Option(names = "--threads", paramLabel = "T", description = "Scenarios that run at once. Default: all cores.")
    int threads = Runtime.getRuntime().availableProcessors();

    private final long startNanos = System.nanoTime();

    // guarded by this
    private long shownNanos = startNanos;
    private int finished;
    private int failed;
    private final Map<String, Integer> limits = new TreeMap<>();

    @Override
    public Integer call() throws InterruptedException {
        // the kernels' classes are not initialised yet
        SearchCommand.class.getClassLoader().setPackageAssertionStatus("io.murmur", true);
        check();
        Part mine = part();
        Space space = space();
        Scenario first = draw(seed, space);
        PrintWriter out = out();
        if (print) {
            out.print(ScenarioWriter.text(first));
            return 0;
        }
        long count = runs != null ? runs : seconds == null ? 100 : Integer.MAX_VALUE;
        require(
                LongStream.range(0, count).anyMatch(mine::has),
                "--part " + part + " has none of the " + count + " runs");
        new Search(LongStream.range(0, count).filter(mine::has).map(i -> seed + i), after(startNanos, seconds))
                .run(threads, each -> draw(each, space), this::report);
        out.println(summary());
        printLimits(out);
        return hasFailed() ? 1 : 0;
    }

    private void check() {
        refuseEarlierOptions("options must follow `search`");
        require(runs == null || runs > 0, "--runs must be positive");
        require(seconds == null || seconds > 0, "--seconds must be positive");
        require(shrinkSeconds >= 0, "--shrink-seconds must not be negative");
        require(threads >= 1 && threads <= THREADS_MAX, "--threads must be between 1 and " + THREADS_MAX);
        require(
                agentsMin >= Space.AGENTS_MIN && agentsMin <= agentsMax && agentsMax <= AGENTS_MAX,
                "--agents-min and --agents-max must be in order, and between " + Space.AGENTS_MIN + " and "
                        + AGENTS_MAX);
        require(!Files.exists(directory) || Files.isDirectory(directory), "--out " + directory + " is not a directory");
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw usageError(message);
        }
    }

    private Part part() {
        try {
            return Part.parse(part, 1);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command(), "--part " + part + ": " + e.getMessage(), e);
        }
    }

    private Space space() {
        Map<String, String> overrides = new LinkedHashMap<>();
        with.forEach((key, value) -> overrides.put(KeyOverrides.path(key.strip()), value.strip()));
        require(!data || (!late && config == null), "--data excludes --late and --config");
        require(!deep || (!data && !late && config == null), "--deep excludes --data, --late and --config");
        require(
                !jobs || (!data && !deep && !late && config == null),
                "--jobs excludes --data, --deep, --late and --config");
        require(
                !floods || (!jobs && !data && !deep && !late && config == null),
                "--floods excludes --jobs, --data, --deep, --late and --config");
        require(
                !rotations || (!floods && !jobs && !data && !deep && !late && config == null),
                "--rotations excludes --floods, --jobs, --data, --deep, --late and --config");
        if (config == null) {
            // a program may need more room than those agents have
            boolean mixed = !data && !deep && !jobs && !floods && !rotations && program.type == null;
            return mixed
                    ? new Space(agentsMin, agentsMax, null, late, null, null, null, null, null, null, overrides)
                    : new Space(agentsMin, agentsMax, null, late, data, deep, jobs, floods, rotations, null, overrides);
        }
        try {
            Config read = ConfigReader.read(config, Map.of(), Map.of());
            Map<String, Object> settings = new LinkedHashMap<>();
            if (read.settings().gossip().horizonNanos() == 0) {
                settings.put("tombstoneMillis", read.settings().gossip().tombstoneNanos() / NANOS_PER_MILLI);
                settings.put("forgetMillis", read.settings().membership().forgetNanos() / NANOS_PER_MILLI);
            }
            settings.put("entriesMax", read.settings().limits().entriesMax());
            settings.put("pairKeys", AgentSettings.of(read).pairsMax() > 0);
            if (read.hierarchical()) {
                settings.put("groupMax", read.hierarchy().formation().groupMax());
            }
            require(!late || read.hierarchical(), "--late draws only trees, but --config has a flat swarm");
            return new Space(
                    agentsMin,
                    agentsMax,
                    read.hierarchical(),
                    late,
                    false,
                    false,
                    false,
                    false,
                    false,
                    settings,
                    overrides);
        } catch (ConfigException e) {
            throw new ParameterException(command(), "--config: " + e.getMessage(), e);
        }
    }

    private Scenario draw(long each, Space space) {
        try {
            Scenario drawn = RandomScenario.of(each, space);
            boolean replaced = program.type != null && drawn.program().type().equals(RandomCalls.class.getName());
            Scenario scenario = program.applyTo(replaced ? drawn.withProgram(ProgramPlan.NONE) : drawn);
            var _ = scenario.loadProgram();
            return scenario;
        } catch (ScenarioException | IllegalArgumentException e) {
            throw new ParameterException(command(), ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        }
    }

    private static BooleanSupplier after(long fromNanos, @Nullable Integer limit) {
        return () -> limit != null && System.nanoTime() - fromNanos >= TimeUnit.SECONDS.toNanos(limit);
    }

    private void report(Scenario scenario, Findings findings) {
        if (!findings.violations().isEmpty()) {
            Violation first = findings.violations().getFirst();
            String replay = save(scenario, findings);
            out().printf(
                            Locale.ROOT,
                            "seed %d (%,d agents): %s%n  %s%n",
                            scenario.seed(),
                            scenario.agents(),
                            ControlCharacters.escape(first.toString()),
                            replay);
        }
        count(findings);
    }

    /** Shrinks a failed scenario, writes it, and returns the command that runs it. */
    private String save(Scenario scenario, Findings findings) {
        String invariant = findings.violations().getFirst().invariant();
        Path file = directory.resolve(scenario.name() + ".yaml");
        String replay = (invariant.equals(Search.NO_EXCEPTION) ? "MURMUR_JAVA_OPTS=-ea " : "") + ReplayLine.sim()
                + " --scenario " + ReplayLine.quoted(file.toString());
        Scenario small = Shrinker.shrink(
                scenario,
                candidate -> Search.findings(candidate).failsLike(findings),
                after(System.nanoTime(), shrinkSeconds));
        try {
            Files.createDirectories(directory);
            Files.writeString(
                    file,
                    "# Violates \"%s\". Run it with: %s%n%s".formatted(invariant, replay, ScenarioWriter.text(small)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
        return replay;
    }

    private synchronized void printLimits(PrintWriter out) {
        limits.forEach((limit, count) -> out.printf(Locale.ROOT, "%,d met the stated limit %s.%n", count, limit));
    }

    private synchronized void count(Findings findings) {
        findings.limits().forEach(limit -> limits.merge(limit.word(), 1, Integer::sum));
        finished++;
        failed += findings.violations().isEmpty() ? 0 : 1;
        if (System.nanoTime() - shownNanos >= PROGRESS_NANOS) {
            shownNanos = System.nanoTime();
            err().println("murmur sim: " + summary());
        }
    }

    private synchronized boolean hasFailed() {
        return failed > 0;
    }

    private synchronized String summary() {
        return String.format(
                Locale.ROOT,
                "%,d of %,d scenarios failed in %,d s.",
                failed,
                finished,
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
    }
}

package io.murmur.sim.cli;

import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Options;
import io.murmur.sim.scenario.KeyOverrides;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.sweep.Axis;
import io.murmur.sim.sweep.CodeFingerprint;
import io.murmur.sim.sweep.Part;
import io.murmur.sim.sweep.Sweep;
import io.murmur.sim.sweep.SweepPoint;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns the values of {@code --sweep} into a sweep, and validates every combination.
 *
 * @param agents the value of {@code --agents}, or null
 * @param runs the number of runs per combination
 */
record SweepPlanner(SwarmOptions swarm, @Nullable Integer agents, int runs, Part part) {
    /** The options that a sweep of a scenario can vary. Any other axis is a key of the scenario. */
    private static final List<String> OPTIONS =
            List.of("agents", "fanout", "topology", "bootstrap", "timing", "loss", "liars", "behaviour", "pair-keys");

    /** The keys that an option of another name overrides. */
    private static final Map<String, String> OPTION_OF_KEY =
            Map.of("network.loss", "loss", "settings.pairKeys", "pair-keys");

    private static final String SETTINGS = "program.settings.";

    /** Plans a sweep of a scenario. The first run that fails is reported on {@code err}. */
    Sweep ofScenario(String[] texts, PrintWriter err) {
        List<Axis> axes = axes(texts, name -> OPTION_OF_KEY.getOrDefault(name, KeyOverrides.path(name)));
        axes.forEach(this::checkName);
        AtomicBoolean reported = new AtomicBoolean();
        Consumer<String> failures = failure -> {
            if (!reported.getAndSet(true)) {
                err.println("murmur sim: " + ControlCharacters.escapeKeepingLayout(failure));
                err.flush();
            }
        };
        Map<List<Path>, String> code = new HashMap<>(Map.of(List.of(), ""));
        long seed = swarm.seed(experiment(Axis.combinations(axes).getFirst(), code, failures)
                .request()
                .scenario());
        Sweep sweep = new Sweep(axes, seed, runs, part, point -> experiment(point, code, failures));
        List<SweepPoint> points = sweep.result().points();
        axes.forEach(axis -> checkEffect(axis, points));
        return sweep;
    }

    /** Plans a sweep of the swarms that {@code --like} describes. */
    Sweep ofForecast(String[] texts, SwarmSpecFactory real) {
        List<Axis> axes = axes(texts, SwarmSpecFactory::setting);
        for (Axis axis : axes) {
            if (!SwarmSpecFactory.isSweepable(axis.name())) {
                throw swarm.usageError("--sweep " + axis.name() + ": expected one of "
                        + String.join(", ", SwarmSpecFactory.OPTIONS)
                        + ", or a protocol setting such as gossip.interval");
            }
            for (String option : SwarmSpecFactory.OPTIONS) {
                if (SwarmSpecFactory.setting(option).equals(SwarmSpecFactory.setting(axis.name()))) {
                    checkNotGiven(option, axis);
                }
            }
        }
        long seed = swarm.seed == null ? 1 : swarm.seed;
        return new Sweep(axes, seed, runs, part, point -> new ForecastExperiment(real.create(point)));
    }

    /** Parses the axes. {@code canonical} maps all names of one thing to the same name. */
    private List<Axis> axes(String[] texts, UnaryOperator<String> canonical) {
        List<Axis> axes;
        try {
            axes = Axis.parse(texts);
        } catch (IllegalArgumentException e) {
            throw swarm.usageError("--sweep " + String.join(" --sweep ", texts) + ": " + e.getMessage(), e);
        }
        Set<String> names = new HashSet<>();
        long size = runs;
        for (Axis axis : axes) {
            if (!names.add(canonical.apply(axis.name()))) {
                throw swarm.usageError("--sweep " + axis.name() + " is given twice under different names");
            }
            size *= axis.values().size();
            if (size > Sweep.RUNS_MAX) {
                throw swarm.usageError("--sweep: the combinations times --runs exceed " + Sweep.RUNS_MAX + " runs");
            }
        }
        return axes;
    }

    private void checkName(Axis axis) {
        String name = OPTION_OF_KEY.getOrDefault(axis.name(), axis.name());
        if (OPTIONS.contains(name)) {
            checkNotGiven(name, axis);
        } else if (name.startsWith(SETTINGS)
                && swarm.given(agents).containsKey(RunRequest.SETTING + name.substring(SETTINGS.length()))) {
            checkNotGiven("set", axis);
        } else if (name.equals("seed")) {
            throw swarm.usageError("--sweep seed: use --runs, which takes consecutive seeds starting at --seed");
        } else if (!name.matches(".*[.\\[].*") && !ScenarioReader.TOP_KEYS.contains(name)) {
            throw swarm.usageError("--sweep " + name + ": expected one of " + String.join(", ", OPTIONS)
                    + ", or a key of the scenario such as workload.perRound"
                    + ClosestWord.find(name, OPTIONS, 2)
                            .or(() -> ClosestWord.find(name, ScenarioReader.TOP_KEYS, 2))
                            .map(closest -> "; did you mean " + closest + "?")
                            .orElse(""));
        }
    }

    private void checkNotGiven(String option, Axis axis) {
        if (swarm.isGiven("--" + option)) {
            throw swarm.usageError("--" + option + " and --sweep " + axis.name() + " are mutually exclusive");
        }
    }

    /** Rejects a key that an option overrides, as {@code --liars} does with the share of a {@code lie} fault. */
    private void checkEffect(Axis axis, List<SweepPoint> points) {
        if (OPTIONS.contains(axis.name()) || axis.values().size() == 1) {
            return;
        }
        long withoutAxis = points.stream()
                .filter(point -> axis.values().getFirst().equals(point.values().get(axis.name())))
                .map(SweepPoint::subject)
                .distinct()
                .count();
        if (points.stream().map(SweepPoint::subject).distinct().count() == withoutAxis) {
            throw swarm.usageError("--sweep " + axis.name()
                    + " has no effect: its values are equal, or another option overrides them");
        }
    }

    /** Creates the experiment of a combination. {@code code} caches the fingerprints of programs. */
    private ScenarioExperiment experiment(
            Map<String, String> point, Map<List<Path>, String> code, Consumer<String> failures) {
        Map<String, String> options = new LinkedHashMap<>(swarm.given(agents));
        point.forEach((name, value) -> {
            if (OPTIONS.contains(name)) {
                options.put(name, value);
            } else {
                options.merge("with", KeyOverrides.path(name) + "=" + value, (some, more) -> some + "," + more);
            }
        });
        SwarmOptions changed = new SwarmOptions();
        changed.spec = swarm.spec;
        try {
            changed.adopt(options);
            String number = options.get("agents");
            Integer size = number == null ? null : Integer.valueOf(number);
            changed.check("--agents", size);
            Scenario scenario = changed.scenario(size);
            Options.End end = changed.end == null ? Options.End.QUIET : changed.end;
            String fingerprint = code.computeIfAbsent(scenario.program().files(), CodeFingerprint::of);
            return new ScenarioExperiment(new RunRequest(scenario, null, options, 1), end, fingerprint, failures);
        } catch (IllegalArgumentException e) {
            String why =
                    e instanceof NumberFormatException ? "expected a number, or a range such as 2..4" : e.getMessage();
            throw swarm.usageError("--sweep: " + point + " is invalid: " + why, e);
        }
    }
}

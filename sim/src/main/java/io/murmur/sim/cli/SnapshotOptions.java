package io.murmur.sim.cli;

import io.murmur.sim.run.Checkpointer;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.SavedRun;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioException;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.snapshot.SnapshotException;
import io.murmur.sim.sweep.BuildFingerprint;
import io.murmur.telemetry.vocabulary.Build;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that save a simulated swarm and resume from it. */
final class SnapshotOptions {
    private static final String VERSION = Build.VERSION + " (build " + BuildFingerprint.CHECKSUM + ")";

    /** The options that can be combined with {@code --from}. */
    private static final Set<String> ALLOWED_WITH_FROM = Set.of(
            "--from",
            "--save",
            "--save-at",
            "--scenario",
            "--fanout",
            "--loss",
            "--until",
            "--seed",
            "--threads",
            "--progress",
            "--heap",
            "--json");

    @Option(names = "--save", paramLabel = "FILE", description = "Saves the swarm at the end of the run.")
    @Nullable
    Path save;

    @Option(
            names = "--save-at",
            paramLabel = "ROUND",
            description = "With --save: saves the swarm before this round instead, and continues the run.")
    @Nullable
    Long saveAt;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Resumes a saved swarm, with the rest of its run or with a new --scenario, --fanout or"
                    + " --loss. Its agents, topology and timing cannot be changed.")
    @Nullable
    Path from;

    private @Nullable SavedRun saved;
    private @Nullable Scenario next;

    /** Rejects options that would have no effect, and opens the saved swarm. */
    void check(CommandLine command, int runs) {
        if (saveAt != null && (save == null || saveAt < 0)) {
            throw new ParameterException(
                    command, save == null ? "--save-at needs --save" : "--save-at " + saveAt + " is negative");
        }
        if (save != null && runs > 1) {
            throw new ParameterException(command, "--save supports one run, not " + runs);
        }
        if (from == null) {
            return;
        }
        for (OptionSpec option : command.getParseResult().matchedOptions()) {
            if (!ALLOWED_WITH_FROM.contains(option.longestName())) {
                throw new ParameterException(command, option.longestName() + " cannot be combined with --from");
            }
        }
        try {
            saved = SavedRun.open(from, VERSION);
        } catch (SnapshotException e) {
            throw new ParameterException(command, "--from " + from + " " + e.getMessage(), e);
        }
    }

    /** Returns the scenario to run in the saved swarm, or null without {@code --from}. */
    @Nullable
    Scenario scenario(SwarmOptions swarm, PrintWriter err) {
        SavedRun run = saved;
        if (run == null) {
            return null;
        }
        Scenario old = run.head().scenario();
        if (swarm.seed != null && swarm.seed != run.head().seed()) {
            throw swarm.usageError("--seed " + swarm.seed + ": the saved swarm has seed "
                    + run.head().seed());
        }
        if (!run.head().over() && swarm.scenario == null && swarm.fanout == null && swarm.loss == null) {
            return old;
        }
        try {
            Scenario other = swarm.scenario == null
                    ? Scenario.update(
                            old.agents(),
                            old.fanout(),
                            old.timing(),
                            old.network().loss())
                    : ScenarioReader.read(swarm.scenario);
            other = swarm.fanout == null ? other : other.withFanout(swarm.fanout);
            other = swarm.loss == null ? other : other.withLoss(swarm.loss);
            Scenario chosen = run.next(other);
            if (swarm.scenario != null
                    && (other.agents() != old.agents()
                            || other.topology() != old.topology()
                            || other.timing() != old.timing())) {
                err.println("murmur sim: the scenario runs in the saved swarm: " + old.agents() + " agents, "
                        + SwarmOptions.word(old.topology()) + ", " + SwarmOptions.word(old.timing()));
            }
            next = chosen;
            return chosen;
        } catch (SnapshotException e) {
            throw swarm.usageError("--from " + from + " " + e.getMessage(), e);
        } catch (ScenarioException | IllegalArgumentException e) {
            throw swarm.usageError(Objects.requireNonNull(e.getMessage()), e);
        }
    }

    /** Returns the run to resume, or null. */
    @Nullable
    SavedRun saved() {
        return saved;
    }

    /** Returns the new scenario to start in the saved swarm, or null if the saved one continues. */
    @Nullable
    Scenario next() {
        return next;
    }

    /** Returns the options for resuming: the saved seed and shard size, and the rest as requested. */
    static Options options(SavedRun run, Options requested) {
        return new Options(
                run.head().seed(),
                requested.threads(),
                run.head().shardSize(),
                requested.end(),
                requested.measuresHeap());
    }

    Checkpointer checkpointer() {
        return new Checkpointer(save, VERSION, saveAt == null ? -1 : saveAt);
    }
}

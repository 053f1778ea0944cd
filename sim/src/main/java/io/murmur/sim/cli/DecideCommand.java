package io.murmur.sim.cli;

import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.DecisionsRun;
import io.murmur.sim.decide.Lies;
import io.murmur.sim.decide.RunResult;
import io.murmur.sim.decide.UnstableNetwork;
import io.murmur.sim.decide.VotingPlan;
import io.murmur.sim.decide.VotingResult;
import io.murmur.sim.decide.VotingRun;
import io.murmur.sim.report.DecisionsReport;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.report.VotingReport;
import io.murmur.sim.report.VotingReportJson;
import io.murmur.sim.scenario.DecisionsScenarioReader;
import io.murmur.sim.scenario.ScenarioException;
import io.murmur.sim.scenario.VotingScenarioReader;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates voting: whole agents under faults, or only the agreement if some voters are Byzantine. */
@Command(
        name = "decide",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        sortOptions = false,
        description = {
            "Simulates voting. Without Byzantine voters it runs whole agents through restarts, restores, partitions"
                    + " and changes of voters, and checks that each question gets exactly one result.",
            "With Byzantine voters, or more than " + Epoch.VOTERS_MAX
                    + " voters, it runs only the agreement on one block."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every invariant held, and the voters decided if fewer than a third are Byzantine",
            "1:an invariant was violated, or a guaranteed decision was not reached",
            "2:invalid usage",
            "4:standard output cannot be written"
        })
final class DecideCommand extends CliCommand {
    private static final int SEEDS_MAX = 1_000_000;

    /** From this many voters on, a run is slow enough to warrant a warning. */
    private static final int MANY = 300;

    @Option(
            names = "--agents",
            paramLabel = "N",
            description = "Number of voters, 1 to " + VoterSet.MAX
                    + ", including Byzantine ones. Default: the scenario's, or " + DecisionsPlan.VOTERS_DEFAULT
                    + ". Given alone, they decide one question under 10 s of loss, delay and partition.")
    @Nullable
    Integer agents;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "A file or a built-in scenario: questions and faults, or Byzantine voters and broken rules.")
    @Nullable
    String scenario;

    @Option(
            names = "--troubles",
            paramLabel = "KIND",
            split = ",",
            description =
                    "Each seed draws a mix of these: restart, restore, absence, partition, loss, cancel, replace, fork,"
                            + " clock, flood, forget, or all. Default: all, unless another option defines the run.")
    List<String> troubles = new ArrayList<>();

    @Option(
            names = "--byzantine",
            paramLabel = "F",
            description = "Byzantine voters: a number, or a share such as 0.3, rounded down. Default 0.")
    @Nullable
    BigDecimal byzantine;

    @Option(
            names = "--lies",
            paramLabel = "HOW",
            description =
                    "What Byzantine voters do. equivocate: send conflicting messages; silent: send nothing; hide: send to"
                            + " some voters only; forge: vote in the names of others; replay: resend old messages."
                            + " Default: equivocate, or silent if they are a third of the voters or more.")
    @Nullable
    Lies lies;

    @Option(names = "--seed", paramLabel = "S", description = "Random seed. Default 1, or the scenario's.")
    @Nullable
    Long seed;

    @Option(
            names = "--seeds",
            paramLabel = "K",
            defaultValue = "1",
            description = "Number of runs, with consecutive seeds from S. Default 1.")
    int seeds;

    @Option(names = "--json", paramLabel = "FILE", description = "Also writes the result as JSON.")
    @Nullable
    Path json;

    @Override
    public Integer call() throws IOException {
        check();
        DecisionsPlan decisions = decisionsPlan();
        if (decisions != null) {
            return runAgents(decisions.voters(), decisions.seed(), decisions::withSeed);
        }
        VotingPlan voting = scenario == null ? planFromOptions() : read(scenario);
        return voting.suitsWholeAgents()
                ? runAgents(
                        voting.voters(),
                        voting.seed(),
                        each -> voting.withSeed(each).forWholeAgents())
                : runAgreement(seed == null ? voting : voting.withSeed(seed));
    }

    private int runAgents(int voters, long plannedSeed, LongFunction<DecisionsPlan> plans) throws IOException {
        long firstSeed = seed == null ? plannedSeed : seed;
        List<DecisionsResult> results = LongStream.range(0, seeds)
                .parallel()
                .mapToObj(run -> DecisionsRun.of(plans.apply(firstSeed + run)))
                .toList();
        new DecisionsReport(results, failed -> replay(voters, failed)).print(out());
        return finish(results);
    }

    private String replay(int voters, long failedSeed) {
        return ReplayLine.sim() + " decide"
                + (scenario == null ? "" : " --scenario " + ReplayLine.quoted(scenario))
                + (troubles.isEmpty() ? "" : " --troubles " + String.join(",", troubles))
                + " --agents " + voters + " --seed " + failedSeed;
    }

    private int runAgreement(VotingPlan first) throws IOException {
        int voters = first.voters();
        if (voters >= MANY) {
            err().printf(
                            "murmur sim: every vote goes to every voter, %,d messages per round: this may take minutes%n",
                            2L * voters * (voters - 1));
        }
        List<VotingResult> results = new ArrayList<>();
        for (int run = 0; run < seeds; run++) {
            results.add(VotingRun.of(first.withSeed(first.seed() + run)));
        }
        new VotingReport(results, scenario).print(out());
        return finish(results);
    }

    private int finish(List<? extends RunResult> results) throws IOException {
        if (json != null) {
            new VotingReportJson(results, scenario).write(json);
        }
        return results.stream().allMatch(RunResult::isPassed) ? 0 : 1;
    }

    private void check() {
        refuseEarlierOptions("all options must follow the word decide");
        if (seeds < 1 || seeds > SEEDS_MAX) {
            throw usageError("--seeds " + seeds + " is not within 1 to " + SEEDS_MAX);
        }
        String obstacle = json == null ? null : ResultPrinter.whyUnwritable(json);
        if (obstacle != null) {
            throw usageError("--json " + json + " " + obstacle);
        }
        boolean hasLiars = byzantine != null || lies != null;
        if (scenario != null && hasLiars) {
            throw usageError(
                    "--byzantine and --lies cannot be combined with --scenario, which defines the Byzantine voters");
        }
        if (!troubles.isEmpty() && (scenario != null || hasLiars)) {
            throw usageError("--troubles cannot be combined with --scenario, --byzantine or --lies");
        }
        List<String> known = DecisionsScenarioReader.troubleWords();
        if (!known.containsAll(troubles)) {
            throw usageError(
                    "--troubles " + String.join(",", troubles) + ": expected some of " + String.join(", ", known));
        }
        if (scenario == null && agents == null && !hasLiars && troubles.isEmpty()) {
            troubles = List.of("all");
        }
    }

    /** Returns the plan for {@code --troubles}, or for a scenario with questions or faults; otherwise null. */
    private @Nullable DecisionsPlan decisionsPlan() {
        try {
            if (scenario != null) {
                return DecisionsScenarioReader.read(scenario, agents);
            }
            int voters = agents == null ? DecisionsPlan.VOTERS_DEFAULT : agents;
            return troubles.isEmpty() ? null : DecisionsPlan.of(voters, DecisionsScenarioReader.troubles(troubles));
        } catch (ScenarioException | IllegalArgumentException invalid) {
            throw usageError(invalid.getMessage());
        }
    }

    private VotingPlan read(String nameOrFile) {
        try {
            return VotingScenarioReader.read(nameOrFile, agents);
        } catch (ScenarioException invalid) {
            throw usageError(invalid.getMessage());
        }
    }

    /** Returns the plan that the options describe. */
    private VotingPlan planFromOptions() {
        if (agents == null) {
            throw usageError("either --agents N or --scenario FILE is required");
        }
        BigDecimal liars = byzantine == null ? BigDecimal.ZERO : byzantine;
        try {
            if (byzantine == null && lies == null && agents <= Epoch.VOTERS_MAX) {
                return new VotingPlan(
                        agents, List.of(), UnstableNetwork.DEFAULT, VotingPlan.CRASHES_DEFAULT, Set.of(), 1);
            }
            int count = count(liars, agents);
            return VotingPlan.of(agents, count, lies == null ? VotingPlan.worst(agents, count) : lies, 1);
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw usageError(
                    "--agents " + agents + " --byzantine " + liars.toPlainString() + ": " + invalid.getMessage());
        }
    }

    /** Returns the number of Byzantine voters. A number with a decimal point is a share. */
    private static int count(BigDecimal liars, int voters) {
        return liars.scale() > 0
                ? liars.multiply(BigDecimal.valueOf(voters))
                        .setScale(0, RoundingMode.FLOOR)
                        .intValueExact()
                : liars.intValueExact();
    }
}

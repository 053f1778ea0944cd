package io.murmur.sim.report;

import io.murmur.config.text.Formats;
import io.murmur.sim.decide.RunResult;
import io.murmur.sim.decide.VotingPlan;
import io.murmur.sim.decide.VotingResult;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the results of runs of the agreement alone. */
public final class VotingReport {

    private final List<VotingResult> results;
    private final VotingPlan plan;
    private final @Nullable String scenario;

    /**
     * Creates the report of at least one run.
     *
     * @param scenario the scenario's name or file; null if options defined the run
     */
    public VotingReport(List<VotingResult> results, @Nullable String scenario) {
        this.results = List.copyOf(results);
        this.plan = results.getFirst().plan();
        this.scenario = scenario;
    }

    private long decided() {
        return results.stream().filter(VotingResult::isDecided).count();
    }

    public void print(PrintWriter out) {
        out.printf(
                "The agreement on one block: %,d voters, %s. Signatures are ideal: a hash instead of Ed25519.%n",
                plan.voters(),
                plan.liars() == 0 ? "all honest" : "%,d Byzantine (%s)".formatted(plan.liars(), lies(plan)));
        if (!plan.breaks().isEmpty()) {
            out.printf("broken       rules of honest voters: %s%n", String.join(", ", breaks(plan)));
        }
        if (results.size() == 1) {
            print(out, results.getFirst());
        } else {
            out.printf("decided      %,d of %,d runs%n", decided(), results.size());
            if (decided() > 0) {
                Distribution rounds = rounds();
                out.printf(
                        Locale.ROOT,
                        "rounds       %.2f on average, %d at the 99th percentile, %d at most%n",
                        rounds.mean(),
                        rounds.p99(),
                        rounds.max());
            }
            results.stream()
                    .filter(result -> !result.isDecided())
                    .findFirst()
                    .ifPresent(result -> out.printf(
                            "not decided  seed %d: %s%n", result.plan().seed(), result.why()));
        }
        results.stream()
                .filter(result -> !result.isPassed())
                .findFirst()
                .ifPresentOrElse(
                        failed -> {
                            if (results.size() > 1) {
                                printViolations(out, failed);
                            }
                            printReplay(out, command(failed.plan()));
                        },
                        () -> out.println("invariants   held: never two blocks, no honest voter equivocates,"
                                + " every certificate verifies"));
        out.flush();
    }

    private static void print(PrintWriter out, VotingResult result) {
        out.printf("%-12s %s%n", result.isDecided() ? "decided" : "not decided", result.why());
        out.printf(
                Locale.ROOT,
                "took         %s, %.2f s of virtual time, %,.0f datagrams per voter%n",
                Formats.count(result.rounds(), "round"),
                result.seconds(),
                result.datagrams());
        printViolations(out, result);
    }

    static void printReplay(PrintWriter out, String command) {
        out.printf("FAILED       replay it with:  %s%n", command);
    }

    static void printViolations(PrintWriter out, RunResult result) {
        result.violations().forEach(violation -> out.printf("violation    %s%n", violation));
    }

    private String command(VotingPlan failed) {
        return scenario == null
                ? "%s decide --agents %d --byzantine %d --lies %s --seed %d"
                        .formatted(ReplayLine.sim(), failed.voters(), failed.liars(), lies(failed), failed.seed())
                : "%s decide --scenario %s --agents %d --seed %d"
                        .formatted(ReplayLine.sim(), ReplayLine.quoted(scenario), failed.voters(), failed.seed());
    }

    private Distribution rounds() {
        return Distribution.of(results.stream()
                .filter(VotingResult::isDecided)
                .mapToLong(VotingResult::rounds)
                .toArray());
    }

    static String lies(VotingPlan plan) {
        return plan.groups().stream()
                .map(group -> name(group.lies()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    static List<String> breaks(VotingPlan plan) {
        return plan.breaks().stream().sorted().map(VotingReport::name).toList();
    }

    private static String name(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

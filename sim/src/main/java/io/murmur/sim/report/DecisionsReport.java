package io.murmur.sim.report;

import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.TroubleKind;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Prints the results of runs with whole agents.
 *
 * @param results at least one
 * @param replay returns the command that repeats the run with a given seed
 */
public record DecisionsReport(List<DecisionsResult> results, LongFunction<String> replay) {
    private static final int SEEDS_SHOWN_MAX = 20;

    public void print(PrintWriter out) {
        DecisionsResult first = results.getFirst();
        out.printf(
                "Whole agents: %,d with a vote at first, %,d without. Signatures are ideal: a hash instead of Ed25519.%n",
                first.plan().voters(), first.plan().observers());
        List<DecisionsResult> failed =
                results.stream().filter(result -> !result.isPassed()).toList();
        if (results.size() == 1) {
            printTroubles(out, first);
            printWeights(out, first);
            out.printf(
                    Locale.ROOT,
                    "took         %.2f s of virtual time, %,.0f datagrams per agent%n",
                    first.seconds(),
                    first.datagrams());
        } else {
            out.printf("passed       %,d of %,d runs%n", results.size() - failed.size(), results.size());
        }
        out.printf(
                "questions    %,d asked, %,d rejected; %,d results in %,d blocks%n",
                sum(DecisionsResult::questions),
                sum(DecisionsResult::refused),
                sum(DecisionsResult::results),
                sum(DecisionsResult::blocks));
        if (first.plan().countersign() != null) {
            out.printf(
                    "post-quantum %,d agents got a certificate that a quorum countersigned%n",
                    sum(DecisionsResult::countersigned));
        }
        if (failed.isEmpty()) {
            out.println("invariants   held: one result for each question, no question left open");
        } else {
            printFailures(out, failed);
        }
        out.flush();
    }

    private void printFailures(PrintWriter out, List<DecisionsResult> failed) {
        DecisionsResult first = failed.getFirst();
        if (results.size() > 1) {
            String seeds = failed.stream()
                    .limit(SEEDS_SHOWN_MAX)
                    .map(result -> Long.toString(result.plan().seed()))
                    .collect(Collectors.joining(", "));
            out.printf("failed       seeds %s%s%n", seeds, failed.size() > SEEDS_SHOWN_MAX ? ", ..." : "");
            printTroubles(out, first);
        }
        VotingReport.printViolations(out, first);
        VotingReport.printReplay(out, replay.apply(first.plan().seed()));
    }

    private static void printWeights(PrintWriter out, DecisionsResult result) {
        if (!result.weights().isEmpty()) {
            String shares = result.weights().entrySet().stream()
                    .map(voter -> String.format(Locale.ROOT, "%s %.1f %%", voter.getKey(), voter.getValue()))
                    .collect(Collectors.joining(", "));
            out.printf("weights      %s%n", shares);
        }
    }

    private static void printTroubles(PrintWriter out, DecisionsResult result) {
        if (!result.troubles().isEmpty()) {
            out.printf("troubles     %s%n", String.join(", ", troubles(result)));
        }
    }

    static List<String> troubles(DecisionsResult result) {
        return result.troubles().stream().map(TroubleKind::word).toList();
    }

    private long sum(ToLongFunction<DecisionsResult> figure) {
        return results.stream().mapToLong(figure).sum();
    }
}

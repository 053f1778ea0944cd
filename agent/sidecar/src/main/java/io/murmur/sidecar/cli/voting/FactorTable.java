package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorRuleDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorScoreDocument;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Prints a weight rule with factors, and each voter's scores. */
final class FactorTable {
    private FactorTable() {}

    static void print(FactorRuleDocument rule, List<VoterDocument> voters, PrintWriter out) {
        Table table = new Table(cells(
                "VOTER", rule.factors().stream().map(factor -> factor.name().toUpperCase(Locale.ROOT))));
        for (VoterDocument voter : voters) {
            List<FactorScoreDocument> scores = Objects.requireNonNullElse(voter.scores(), List.of());
            table.row(cells(
                    Display.line(Objects.requireNonNullElse(voter.name(), voter.id())),
                    scores.stream().map(FactorTable::score)));
        }
        table.row(cells("(at stake)", rule.factors().stream().map(factor -> factor.percent() + " %")));
        table.row(cells("(half-life)", rule.factors().stream().map(factor -> factor.halfLife())));
        out.println();
        table.print(out);
        out.println(limit(rule.deductible()));
    }

    static String limit(double percent) {
        return String.format(Locale.ROOT, "factors deduct at most %.1f %% of the total weight", percent);
    }

    private static String[] cells(String first, Stream<String> rest) {
        return Stream.concat(Stream.of(first), rest).toArray(String[]::new);
    }

    private static String score(FactorScoreDocument score) {
        Double measured = score.measured();
        long now = Math.round(score.score());
        return now + " %"
                + (measured == null || Math.round(measured) == now ? "" : " -> " + Math.round(measured) + " %");
    }
}

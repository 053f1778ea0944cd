package io.murmur.sidecar.feature.census;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusesDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.RollDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.ChoiceDocument;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.CensusView;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import io.murmur.voting.proof.Question;
import java.util.List;
import java.util.stream.IntStream;

/** Converts the kernel's views of censuses to documents and sentences. */
final class CensusDescriptions {
    private CensusDescriptions() {}

    static CensusesDocument describe(CensusBoard board) {
        Roll roll = board.roll();
        return new CensusesDocument(
                roll == null ? null : describe(roll.header()),
                board.view().reversed().stream()
                        .map(CensusDescriptions::describe)
                        .toList());
    }

    static CensusDocument describe(CensusView view) {
        Question question = view.question().question();
        CensusResult result = view.result();
        List<String> names = question.choices();
        return new CensusDocument(
                view.id().hex(),
                status(result),
                explain(view),
                question.text(),
                IntStream.range(0, names.size())
                        .mapToObj(i -> new ChoiceDocument(
                                names.get(i), result.weights().get(i)))
                        .toList(),
                result.stage() == CensusResult.Stage.CERTIFIED ? names.get(result.leading() - 1) : null,
                result.missing(view.question().roll()),
                hasCounts(view),
                describe(view.question().roll()),
                mayAnswer(view),
                view.choice() == 0 ? null : names.get(view.choice() - 1),
                view.counted(),
                question.endMillis(),
                Encodings.hex(view.question().asker()));
    }

    static boolean mayAnswer(CensusView view) {
        return view.result().isOpen() && view.hasPlace() && view.choice() == 0;
    }

    private static RollDocument describe(RollHeader roll) {
        return new RollDocument(roll.root().hex(), roll.size(), roll.weight(), roll.quorum());
    }

    private static String status(CensusResult result) {
        return switch (result.stage()) {
            case OPEN -> "open";
            case CERTIFIED -> "decided";
            case SPLIT, EXPIRED -> "no-quorum";
            case CANCELLED -> "cancelled";
        };
    }

    private static boolean hasCounts(CensusView view) {
        return view.isOwn() || view.result().voters() > 0;
    }

    static String explain(CensusView view) {
        return explain(view.question(), view.result(), hasCounts(view));
    }

    /** Contains no text of the question, so it is safe to log. */
    static String explain(CensusQuestion question, CensusResult result, boolean hasCounts) {
        RollHeader roll = question.roll();
        String needed = roll.quorum() + " of " + roll.weight();
        String counts = "the leading choice has " + result.leadingWeight() + " and needs " + needed
                + "; answers with a weight of " + result.missing(roll) + " are missing";
        return switch (result.stage()) {
            case OPEN -> hasCounts ? counts : "a choice needs " + needed + "; the asker has the counts";
            case CERTIFIED -> "the choice has " + result.leadingWeight() + " and needed " + needed;
            case SPLIT -> "no choice can reach a quorum any more: " + counts;
            case EXPIRED ->
                "the deadline passed: "
                        + (hasCounts ? counts : "the asker has reported no answers, and a choice needs " + needed);
            case CANCELLED -> "the asker cancelled it";
        };
    }
}

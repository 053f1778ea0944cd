package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.voting.DecisionDocuments.ChoiceDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionsDocument;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up questions and results in a {@link DecisionView}, and converts them to documents. */
final class QuestionFinder {
    private QuestionFinder() {}

    /** A question that this agent knows. */
    sealed interface Finding {
        Hash id();
    }

    /** A question without a result. */
    record Open(DecisionView.QuestionTally tally) implements Finding {
        @Override
        public Hash id() {
            return tally.asked().id();
        }
    }

    /** A question with a result. */
    record Closed(QuestionResult result, Certificate certificate) implements Finding {
        @Override
        public Hash id() {
            return result.question();
        }
    }

    /** Returns the open questions, followed by the closed ones, newest first. */
    static List<Finding> all(DecisionView view) {
        return Stream.concat(opened(view), results(view).toList().reversed().stream())
                .toList();
    }

    /** Returns the closed questions, followed by the open ones. */
    static List<Finding> oldestFirst(DecisionView view) {
        return Stream.concat(results(view), opened(view)).toList();
    }

    private static Stream<Finding> opened(DecisionView view) {
        return view.open().stream().map(Open::new);
    }

    private static Stream<Finding> results(DecisionView view) {
        return view.certificates().values().stream()
                .flatMap(certificate ->
                        certificate.block().results().stream().map(result -> new Closed(result, certificate)));
    }

    /** Returns the question whose id has this prefix, or null. Rejects an ambiguous prefix. */
    static @Nullable Finding find(DecisionView view, String prefix) throws ApiException {
        String wanted = prefix.toLowerCase(Locale.ROOT);
        List<Finding> found = all(view).stream()
                .filter(finding -> finding.id().hex().startsWith(wanted))
                .toList();
        if (found.size() > 1 || wanted.isEmpty()) {
            throw ApiException.badRequest(
                    found.size() + " questions have an id that starts with \"" + prefix + "\": use a longer prefix");
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    static QuestionsDocument describe(DecisionView view) {
        return new QuestionsDocument(
                epoch(view),
                all(view).stream().map(finding -> describe(view, finding)).toList());
    }

    static QuestionDocument describe(DecisionView view, Finding finding) {
        return switch (finding) {
            case Open(DecisionView.QuestionTally tally) -> open(tally);
            case Closed(QuestionResult result, Certificate certificate) -> closed(view, result, certificate);
        };
    }

    private static QuestionDocument open(DecisionView.QuestionTally tally) {
        AskedQuestion asked = tally.asked();
        List<String> names = asked.question().choices();
        return new QuestionDocument(
                asked.id().hex(),
                "open",
                asked.question().text(),
                choices(names, tally.weights()),
                null,
                name(names, tally.answer()),
                asked.question().endMillis(),
                Encodings.hex(asked.author()),
                null);
    }

    private static QuestionDocument closed(DecisionView view, QuestionResult result, Certificate certificate) {
        AskedQuestion asked = view.closed().get(result.question());
        Question question = asked == null ? null : asked.question();
        List<String> names = question == null ? List.of() : question.choices();
        VoterSet voters = epochOf(view, certificate).epoch().voterSet();
        SignedEpoch current = view.currentEpoch();
        boolean sameVoters = current != null
                && current.epoch().naming()
                        == epochOf(view, certificate).epoch().naming();
        List<Long> weights = new ArrayList<>();
        for (int choice = 1; choice <= names.size(); choice++) {
            weights.add(result.weight(choice, voters));
        }
        return new QuestionDocument(
                result.question().hex(),
                Encodings.lower(result.outcome()).replace('_', '-'),
                question == null ? null : question.text(),
                choices(names, weights),
                name(names, result.choice()),
                view.self() < 0 || !sameVoters ? null : name(names, result.answer(view.self())),
                question == null ? null : question.endMillis(),
                asked == null ? null : Encodings.hex(asked.author()),
                certificate.block().height());
    }

    /** Returns the epoch whose voters signed a certificate. */
    private static SignedEpoch epochOf(DecisionView view, Certificate certificate) {
        return Objects.requireNonNull(
                        view.epochs().get(certificate.block().epoch()), "without voters there is no result")
                .signedEpoch();
    }

    /** Returns the name of a choice, its number if the names are unknown, or null for no choice. */
    private static @Nullable String name(List<String> names, int choice) {
        return choice == 0 ? null : choice <= names.size() ? names.get(choice - 1) : String.valueOf(choice);
    }

    private static List<ChoiceDocument> choices(List<String> names, List<Long> weights) {
        List<ChoiceDocument> choices = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            choices.add(new ChoiceDocument(names.get(i), weights.get(i)));
        }
        return choices;
    }

    static @Nullable EpochDocument epoch(DecisionView view) {
        SignedEpoch founding = view.currentEpoch();
        return founding == null ? null : epoch(founding.epoch(), view.self());
    }

    /** Describes a voter set. {@code self} is this agent's index in it, or -1. */
    static EpochDocument epoch(Epoch epoch, int self) {
        VoterSet voters = epoch.voterSet();
        return new EpochDocument(
                epoch.naming(),
                epoch.changes(),
                epoch.votes(),
                voters.total(),
                voters.quorum(),
                epoch.failuresTolerated(),
                self >= 0 && voters.weight(self) > 0);
    }
}

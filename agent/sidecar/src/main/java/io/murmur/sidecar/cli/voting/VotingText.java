package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.feature.voting.DecisionDocuments.ChoiceDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats questions, results and voter sets for the terminal. */
final class VotingText {
    private static final int ID_SHOWN = 12;
    private static final int TEXT_SHOWN_MAX = 60;

    private static final List<String> STATUSES = List.of("open", "decided", "no-quorum", "cancelled");

    private VotingText() {}

    /** Returns a prefix of the id that the other commands accept. */
    static String shortId(QuestionDocument question) {
        return shortId(question.id());
    }

    static String shortId(String id) {
        return id.substring(0, ID_SHOWN);
    }

    static String text(QuestionDocument question) {
        return question.text() == null ? "(gone)" : text(question.text());
    }

    static String text(String question) {
        String text = Display.line(question);
        return text.length() <= TEXT_SHOWN_MAX ? text : text.substring(0, TEXT_SHOWN_MAX - 1) + "…";
    }

    static String weights(QuestionDocument question) {
        return weights(question.choices());
    }

    static String weights(List<ChoiceDocument> choices) {
        return choices.stream()
                .map(choice -> Display.line(choice.name()) + " " + choice.weight())
                .collect(Collectors.joining(", "));
    }

    static String result(QuestionDocument question) {
        return question.choice() != null ? choice(question.choice()) : question.status();
    }

    /** Returns the name of a winning choice, quoted if it could be mistaken for a status. */
    static String choice(String name) {
        String shown = Display.line(name);
        String word = shown.strip().toLowerCase(Locale.ROOT);
        return STATUSES.contains(word) || word.startsWith("none:") ? "the choice \"" + shown + "\"" : shown;
    }

    /** Describes the voter set, and how many failures it tolerates. */
    static String summary(EpochDocument epoch) {
        return Formats.count(epoch.voters(), "voter")
                + (epoch.isVoter() ? ", this agent is one" : "") + "; " + epoch.quorum() + " of " + epoch.weight()
                + " votes decide, "
                + switch (epoch.failures()) {
                    case 0 -> "so nothing is decided if one voter fails (four voters tolerate one failure)";
                    case 1 -> "even if one voter fails";
                    default -> "even if " + epoch.failures() + " voters fail";
                };
    }
}

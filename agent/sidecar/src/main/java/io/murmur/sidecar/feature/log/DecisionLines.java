package io.murmur.sidecar.feature.log;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Evidence;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Logs questions, their results and changes to the voter set. */
public final class DecisionLines {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.log.DecisionLines");

    /** The length of an id prefix that commands accept. */
    public static final int ID_SHOWN = 12;

    private static final int TEXT_SHOWN_MAX = 60;

    /** Characters with which another member's text could forge a log line. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

    private final DecisionView view;
    private final LongFunction<String> names;

    /**
     * Creates a logger for one view of the decisions.
     *
     * @param names maps an agent's id to a human-readable name
     */
    DecisionLines(DecisionView view, LongFunction<String> names) {
        this.view = view;
        this.names = names;
    }

    /** Logs an event, unless it matters only for metrics. */
    void log(DecisionEvent event) {
        switch (event) {
            case DecisionEvent.EpochStarted began
            when began.isVoter() && !began.wasVoter() ->
                LOG.log(Level.INFO, "this agent is now one of {0} voters", String.valueOf(began.voters()));
            case DecisionEvent.EpochStarted began
            when began.wasVoter() && !began.isVoter() ->
                LOG.log(Level.WARNING, "this agent is no longer a voter; `murmur voters` shows why");
            case DecisionEvent.Asked(Hash question, long author) ->
                LOG.log(Level.INFO, "{0} asks: {1}", names.apply(author), text(question));
            case DecisionEvent.Decided decided -> logResult(decided.result());
            case DecisionEvent.Equivocated(Evidence.Kind lie, long voter) ->
                LOG.log(
                        Level.WARNING,
                        "voter {0} signed {1}, so it loses its vote for a week: its key was copied, or it is Byzantine",
                        names.apply(voter),
                        switch (lie) {
                            case ANSWERS -> "two answers to one question";
                            case PROPOSALS -> "two conflicting proposals";
                            case VOTES -> "two conflicting votes";
                        });
            case DecisionEvent.EpochStarted _,
                    DecisionEvent.Voted _,
                    DecisionEvent.Agreed _,
                    DecisionEvent.RoundFailed _,
                    DecisionEvent.Countersigned _,
                    DecisionEvent.Rejected _ -> {}
        }
    }

    private void logResult(QuestionResult result) {
        String text = text(result.question());
        switch (result.outcome()) {
            case DECIDED -> LOG.log(Level.INFO, "the voters chose {0}: {1}", choice(result), text);
            case NO_QUORUM -> LOG.log(Level.INFO, "no choice reached a quorum: {0}", text);
            case CANCELLED -> LOG.log(Level.INFO, "a question was cancelled: {0}", text);
        }
    }

    private String choice(QuestionResult result) {
        AskedQuestion asked = find(result.question());
        return asked == null
                ? "answer " + result.choice()
                : line(asked.question().choices().get(result.choice() - 1));
    }

    /** Returns a question's truncated text and its id. */
    private String text(Hash question) {
        String id = "question " + question.hex().substring(0, ID_SHOWN);
        AskedQuestion asked = find(question);
        return asked == null ? id : line(asked.question().text()) + " (" + id + ")";
    }

    private @Nullable AskedQuestion find(Hash question) {
        return view.open().stream()
                .map(DecisionView.QuestionTally::asked)
                .filter(asked -> asked.id().equals(question))
                .findFirst()
                .orElse(view.closed().get(question));
    }

    /** Shortens another member's text to a part of one line. */
    public static String line(String text) {
        String line = INVISIBLE.matcher(text).replaceAll(" ");
        return line.length() <= TEXT_SHOWN_MAX ? line : line.substring(0, TEXT_SHOWN_MAX - 1) + "…";
    }
}

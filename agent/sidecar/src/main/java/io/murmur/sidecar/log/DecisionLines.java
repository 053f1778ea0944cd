package io.murmur.sidecar.log;

import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.hierarchical.voting.proof.AskedQuestion;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.protocol.merkle.Hash;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Logs what people want to know of questions and voters. */
final class DecisionLines {
    private static final Logger LOG = System.getLogger(DecisionLines.class.getName());

    /** The beginning of an id, which is enough for commands. */
    private static final int ID_SHOWN = 12;

    private static final int TEXT_SHOWN_MAX = 60;

    /** Characters with which the text of a stranger could look like another line. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

    private final DecisionView known;
    private final LongFunction<String> names;

    /**
     * Lines of an agent that knows this much.
     *
     * @param names how people call the agent with an id
     */
    DecisionLines(DecisionView known, LongFunction<String> names) {
        this.known = known;
        this.names = names;
    }

    /** Logs an event, unless only operators of dashboards care. */
    void log(DecisionEvent event) {
        switch (event) {
            case DecisionEvent.EpochBegan began
            when began.isVoter() && !began.wasVoter() ->
                LOG.log(Level.INFO, "this agent is a voter from now on, one of {0}", String.valueOf(began.voters()));
            case DecisionEvent.EpochBegan began
            when began.wasVoter() && !began.isVoter() ->
                LOG.log(Level.WARNING, "this agent has no vote any more; `murmur voters` says why");
            case DecisionEvent.Asked(Hash question, long author) ->
                LOG.log(Level.INFO, "{0} asks: {1}", names.apply(author), text(question));
            case DecisionEvent.Decided decided -> ended(decided.result());
            case DecisionEvent.Contradicted(Evidence.Lie lie, long voter) ->
                LOG.log(
                        Level.WARNING,
                        "voter {0} signed {1}, so it loses its vote for a week: its key was copied, or it lies",
                        names.apply(voter),
                        switch (lie) {
                            case ANSWERS -> "two answers to one question";
                            case PROPOSALS -> "two proposals where one is due";
                            case VOTES -> "two votes where one is due";
                        });
            case DecisionEvent.EpochBegan _,
                    DecisionEvent.Voted _,
                    DecisionEvent.Agreed _,
                    DecisionEvent.RoundFailed _,
                    DecisionEvent.Refused _ -> {}
        }
    }

    private void ended(QuestionResult result) {
        String text = text(result.question());
        switch (result.outcome()) {
            case DECIDED -> LOG.log(Level.INFO, "the voters chose {0}: {1}", choice(result), text);
            case NO_QUORUM -> LOG.log(Level.INFO, "the voters chose nothing, since no answer had a quorum: {0}", text);
            case CANCELLED -> LOG.log(Level.INFO, "a question was taken back: {0}", text);
        }
    }

    private String choice(QuestionResult result) {
        AskedQuestion asked = find(result.question());
        return asked == null
                ? "answer " + result.choice()
                : line(asked.question().choices().get(result.choice() - 1));
    }

    /** Returns the beginning of a question's text, with its id. */
    private String text(Hash question) {
        String id = "question " + question.hex().substring(0, ID_SHOWN);
        AskedQuestion asked = find(question);
        return asked == null ? id : line(asked.question().text()) + " (" + id + ")";
    }

    private @Nullable AskedQuestion find(Hash question) {
        return known.open().stream()
                .map(DecisionView.Poll::asked)
                .filter(asked -> asked.id().equals(question))
                .findFirst()
                .orElse(known.closed().get(question));
    }

    private static String line(String text) {
        String line = INVISIBLE.matcher(text).replaceAll(" ");
        return line.length() <= TEXT_SHOWN_MAX ? line : line.substring(0, TEXT_SHOWN_MAX - 1) + "…";
    }
}

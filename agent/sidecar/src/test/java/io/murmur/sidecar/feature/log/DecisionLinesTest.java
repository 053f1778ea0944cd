package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.DecisionView.QuestionTally;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.proof.Question;
import io.murmur.voting.proof.StartedEpoch;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DecisionLinesTest {
    private static final long ADA = 7;
    private static final Hash OPEN = Hash.of(0x61140b37a5c20000L, 0, 0, 0);
    private static final Hash CLOSED = Hash.of(0x7000000000000000L, 0, 0, 0);
    private static final Hash UNKNOWN = Hash.of(0x5000000000000000L, 0, 0, 0);
    private static final Bytes BEN = Bytes.of(new byte[SignatureCheck.PUBLIC_KEY_BYTES]);

    private final Lines lines = new Lines(DecisionLines.class).all();

    @AfterEach
    void close() {
        lines.close();
    }

    private static AskedQuestion asked(Hash id, String text) {
        return new AskedQuestion(id, Bytes.NONE, new Question(text, Question.YES_OR_NO, 0), ADA);
    }

    private static DecisionView view(String openText) {
        Epoch epoch =
                Epoch.named(null, 0, Hash.ZERO, WeightRule.BALANCED, List.of(new Nominee(BEN, 1, "ben")), new Hasher());
        return new DecisionView(
                new TreeMap<>(Map.of(0, new StartedEpoch(new SignedEpoch(epoch, Bytes.NONE), null))),
                -1,
                List.of(new QuestionTally(asked(OPEN, openText), List.of(0L, 0L, 0L), 0)),
                Map.of(),
                Map.of(CLOSED, asked(CLOSED, "roll out v2")),
                Map.of());
    }

    private void log(DecisionView view, DecisionEvent event) {
        new DecisionLines(view, id -> id == ADA ? "ada" : id == OwnerKey.idOf(BEN) ? "ben" : "?").log(event);
    }

    private static DecisionEvent decided(Hash question, QuestionOutcome outcome, int choice) {
        return new DecisionEvent.Decided(new QuestionResult(question, outcome, choice, Bytes.NONE), 1, 0);
    }

    @Test
    void logsAQuestionWhenItIsAskedAndWhenItCloses() {
        DecisionView view = view("roll out v3");
        log(view, new DecisionEvent.Asked(OPEN, ADA));
        log(view, decided(CLOSED, QuestionOutcome.DECIDED, 2));
        log(view, decided(CLOSED, QuestionOutcome.NO_QUORUM, 0));
        log(view, decided(CLOSED, QuestionOutcome.CANCELLED, 0));
        log(view, decided(UNKNOWN, QuestionOutcome.DECIDED, 2));
        assertEquals(
                List.of(
                        "INFO ada asks: roll out v3 (question 61140b37a5c2)",
                        "INFO the voters chose reject: roll out v2 (question 700000000000)",
                        "INFO no choice reached a quorum: roll out v2 (question 700000000000)",
                        "INFO a question was cancelled: roll out v2 (question 700000000000)",
                        "INFO the voters chose answer 2: question 500000000000"),
                lines.seen());
    }

    @Test
    void truncatesAQuestionToOneLine() {
        log(view("roll\n out" + " and on".repeat(20)), new DecisionEvent.Asked(OPEN, ADA));
        assertEquals(
                List.of(
                        "INFO ada asks: roll  out and on and on and on and on and on and on and on … (question 61140b37a5c2)"),
                lines.seen());
    }

    @Test
    void aVoterThatSignsTwoAnswersIsNamedInAWarning() {
        log(view("roll out v3"), new DecisionEvent.Equivocated(Evidence.Kind.ANSWERS, OwnerKey.idOf(BEN)));
        assertEquals(
                List.of("WARNING voter ben signed two answers to one question, so it loses its vote for a week:"
                        + " its key was copied, or it is Byzantine"),
                lines.seen());
    }

    @Test
    void logsOnlyChangesOfThisAgentsVoterStatus() {
        log(DecisionView.NONE, new DecisionEvent.EpochStarted(0, 7, false, false));
        log(DecisionView.NONE, new DecisionEvent.EpochStarted(0, 7, true, false));
        log(DecisionView.NONE, new DecisionEvent.EpochStarted(1, 6, true, true));
        log(DecisionView.NONE, new DecisionEvent.EpochStarted(2, 5, false, true));
        assertEquals(
                List.of(
                        "INFO this agent is now one of 7 voters",
                        "WARNING this agent is no longer a voter; `murmur voters` shows why"),
                lines.seen());
    }
}

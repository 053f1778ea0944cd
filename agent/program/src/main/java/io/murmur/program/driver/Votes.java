package io.murmur.program.driver;

import io.murmur.program.Decision;
import io.murmur.program.Question;
import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.Decisions;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.proof.AskedQuestion;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** Finds the questions and results that a program has not seen. */
final class Votes {
    private static final int RESULTS_MAX = 4_096;

    /** The results to deliver. One can arrive before its question's text, and then waits for it. */
    private final Queue<QuestionResult> results = new ArrayDeque<>(1);
    /** The open questions at the last poll, if this agent is a voter. */
    private Set<Hash> offered = new HashSet<>();

    private long seenVersion = -1;
    private boolean stale;
    private boolean open;

    /** What a poll found. */
    record Found(List<Question> questions, List<Decision> decisions) {}

    void invalidate() {
        stale = true;
    }

    /** Queues a result. Returns false if that displaced the oldest. */
    boolean add(QuestionResult result) {
        stale = true;
        results.add(result);
        return results.size() <= RESULTS_MAX || results.poll() == null;
    }

    boolean isWaitingForText() {
        return !results.isEmpty();
    }

    /** Returns whether no question was open at the last poll. */
    boolean isIdle() {
        return !open;
    }

    boolean isCurrent(Decisions decisions) {
        return !stale && (results.isEmpty() || seenVersion == decisions.version());
    }

    Found poll(Decisions decisions) {
        stale = false;
        seenVersion = decisions.version();
        DecisionView view = decisions.view();
        open = !view.open().isEmpty();
        return new Found(view.self() < 0 ? List.of() : unanswered(view), decided(view));
    }

    private List<Question> unanswered(DecisionView view) {
        List<Question> questions = new ArrayList<>();
        Set<Hash> ids = new HashSet<>();
        for (DecisionView.QuestionTally tally : view.open()) {
            ids.add(tally.asked().id());
            if (tally.answer() == 0 && !offered.contains(tally.asked().id())) {
                questions.add(question(tally.asked()));
            }
        }
        offered = ids;
        return questions;
    }

    private List<Decision> decided(DecisionView view) {
        List<Decision> decisions = new ArrayList<>();
        for (Iterator<QuestionResult> each = results.iterator(); each.hasNext(); ) {
            QuestionResult result = each.next();
            AskedQuestion asked = view.closed().get(result.question());
            if (asked != null) {
                each.remove();
                List<String> choices = asked.question().choices();
                decisions.add(
                        new Decision(question(asked), result.choice() == 0 ? null : choices.get(result.choice() - 1)));
            }
        }
        return decisions;
    }

    private static Question question(AskedQuestion asked) {
        return new Question(
                asked.id().hex(),
                asked.question().text(),
                asked.question().choices(),
                Instant.ofEpochMilli(asked.question().endMillis()));
    }
}

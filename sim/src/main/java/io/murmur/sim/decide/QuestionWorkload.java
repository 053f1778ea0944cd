package io.murmur.sim.decide;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.decide.QuestionBatch.Answers;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Question;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The simulated applications. They ask, answer and cancel questions as the HTTP API does. */
final class QuestionWorkload {
    private static final int ACCEPT = 1;
    private static final int REJECT = 2;

    /** Far below the voters' quota of open questions. */
    private static final int FEW = 100;

    private static final long POLL_NANOS = 200 * Timeline.MILLI;

    private final DecisionsSwarm swarm;
    private final Timeline time;
    private final Predicate<Hash> hasResult;
    private final OpenQuestionChecker checker;
    private final Map<Hash, Integer> authors = new HashMap<>();
    private final Set<String> crowdedOut = new LinkedHashSet<>();
    private int attempts;
    private int refused;

    QuestionWorkload(DecisionsSwarm swarm, Predicate<Hash> hasResult, OpenQuestionChecker checker) {
        this.swarm = swarm;
        this.time = swarm.time();
        this.hasResult = hasResult;
        this.checker = checker;
    }

    /** Returns the number of questions that running agents rejected. */
    int refused() {
        return refused;
    }

    /** Schedules questions. Their times are relative to now. */
    void schedule(QuestionBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            time.after(batch.atNanos() + i * batch.everyNanos(), () -> ask(batch));
        }
    }

    /** Asks one question now. Returns its id, or null if the agent is down or rejects it. */
    @Nullable
    Hash ask(QuestionBatch batch) {
        DecidingAgent author = swarm.agents().get(batch.author());
        if (!author.isRunning()) {
            return null;
        }
        String name = "question " + attempts++;
        // use the true time, so that a skewed clock cannot move the deadline beyond the run
        long endMillis = (swarm.nowNanos() + batch.untilNanos()) / Timeline.MILLI;
        Bytes question = new Question(name, Question.YES_OR_NO, endMillis).encode();
        byte[] key = author.decisions().questionKey(name);
        boolean hasRoom = author.decisions().mayAsk();
        if (!hasRoom || !put(author, key, question)) {
            refused++;
            if (!hasRoom && isCrowdedOut(author)) {
                crowdedOut.add(swarm.name(author) + " is a voter, and cannot ask because of agents without a vote");
            }
            return null;
        }
        Hash id = Question.id(key, question, swarm.hasher());
        checker.asked(author, id, key);
        authors.put(id, author.index());
        if (batch.answers() != Answers.NONE) {
            time.after(batch.answerAfterNanos(), () -> answer(id, batch.answers()));
        }
        if (batch.cancelAfterNanos() != QuestionBatch.NEVER) {
            time.after(batch.cancelAfterNanos(), () -> time.retry(POLL_NANOS, () -> cancel(author, id, key)));
        }
        return id;
    }

    /** Returns whether an author that is over quota is a voter, although voters have few open questions. */
    private boolean isCrowdedOut(DecidingAgent author) {
        DecisionView view = author.decisions().view();
        SignedEpoch now = view.currentEpoch();
        if (now == null || view.self() < 0 || author.isForked()) {
            return false;
        }
        return view.open().stream()
                        .map(poll -> authors.getOrDefault(poll.asked().id(), author.index()))
                        .filter(index -> now.epoch().voter(IdealSignatures.key(index)) >= 0)
                        .count()
                < FEW;
    }

    /** Returns a line for each voter whose question was rejected because of other agents' questions. */
    List<String> violations() {
        return List.copyOf(crowdedOut);
    }

    private boolean put(DecidingAgent author, byte[] key, Bytes value) {
        Outcome[] outcome = new Outcome[1];
        author.input(agent -> outcome[0] = agent.put(swarm.nowNanos(), key, value.toArray(), Scope.SWARM));
        return outcome[0] instanceof Outcome.Written;
    }

    /** Returns false if the cancellation must be retried. */
    private boolean cancel(DecidingAgent author, Hash id, byte[] key) {
        if (!author.isRunning()) {
            return false;
        }
        Bytes withdrawal = author.decisions().cancellation(id);
        return withdrawal == null || put(author, key, withdrawal);
    }

    /** Each application answers once per start of its agent, as soon as the agent is a voter and knows the question. */
    private void answer(Hash id, Answers answers) {
        int[] answeredAtStart = new int[swarm.agents().size()];
        time.retry(POLL_NANOS, () -> {
            for (DecidingAgent agent : swarm.agents()) {
                boolean isWaiting = agent.isRunning() && answeredAtStart[agent.index()] != agent.starts();
                if (isWaiting && vote(agent, id, choice(agent, answers))) {
                    answeredAtStart[agent.index()] = agent.starts();
                }
            }
            return hasResult.test(id) && swarm.agents().stream().noneMatch(DecidingAgent::isForked);
        });
    }

    private static int choice(DecidingAgent agent, Answers answers) {
        return agent.isForked() || (answers == Answers.SPLIT && agent.index() % 2 == 1) ? REJECT : ACCEPT;
    }

    private boolean vote(DecidingAgent voter, Hash id, int choice) {
        Decisions decisions = voter.decisions();
        VoteOutcome[] outcome = new VoteOutcome[1];
        voter.input(_ -> outcome[0] = decisions.vote(swarm.nowNanos(), id, choice));
        return outcome[0] == VoteOutcome.CAST || outcome[0] == VoteOutcome.ANSWERED;
    }
}

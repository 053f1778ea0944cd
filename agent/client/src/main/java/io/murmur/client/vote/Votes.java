package io.murmur.client.vote;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Proposes questions, votes on them, and reads their results. Immutable and thread-safe. */
public final class Votes {
    private final Connection agent;

    /** Use {@link io.murmur.client.MurmurClient#votes} instead. */
    public Votes(Connection agent) {
        this.agent = agent;
    }

    /** Asks the voters a question that stays open for ten minutes. */
    public Question propose(String text, String... choices) {
        return propose(text, Duration.ofMinutes(10), choices);
    }

    /**
     * Asks the voters a question. After an {@link io.murmur.client.OutcomeUnknownException}, {@link #list} shows whether
     * it was asked.
     *
     * @param duration how long it stays open, up to 366 days
     * @param choices 2 to 15; by default {@code accept}, {@code reject} and {@code abstain}
     */
    public Question propose(String text, Duration duration, String... choices) {
        ObjectNode body = Json.object().put("text", text).put("until", Json.text(duration));
        for (String choice : choices) {
            body.withArray("choices").add(choice);
        }
        return Question.of(agent.send(Request.post("questions").withBody(body.toString())));
    }

    /**
     * Votes on behalf of this agent. The vote is final. Returns false if the question has closed, as it does once other
     * voters form a quorum.
     *
     * @throws io.murmur.client.MurmurException of kind {@code answered} if the agent has voted differently, or
     *     {@code not-a-voter}
     */
    public boolean vote(String id, String choice) {
        String body = Json.object().put("choice", choice).toString();
        return !agent.send(Request.put("questions", id, "answer")
                        .withBody(body)
                        .tolerating("closed")
                        .idempotent())
                .isMissingNode();
    }

    /** Requests the cancellation of a question that this agent proposed. A quorum may still decide it. */
    public void cancel(String id) {
        agent.send(Request.delete("questions", id));
    }

    /** Reads a question. Returns empty if it has not reached this agent, or is no longer retained. */
    public Optional<Question> get(String id) {
        return Json.optional(agent.send(Request.get("questions", id).tolerating("not-found")))
                .map(Question::of);
    }

    /**
     * Waits for the result of a question, which need not have reached this agent yet. Returns empty if there is none
     * within the timeout.
     */
    public Optional<Question> awaitResult(String id, Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        Request request = Request.get("questions", id).waitingUntil(deadline).tolerating("not-found");
        Optional<Question> result;
        do {
            result = Json.optional(agent.send(request)).map(Question::of).filter(question -> !question.isOpen());
        } while (result.isEmpty() && !deadline.hasPassed());
        return result;
    }

    /** Lists the open questions, then the most recent results. */
    public List<Question> list() {
        return Json.list(agent.send(Request.get("questions")).path("questions"), Question::of);
    }

    /**
     * Watches the questions: the open ones, then each new one and each result. After a reconnect, those that still await
     * this agent's vote are delivered again. A question that both opened and closed during a reconnect is missed.
     */
    public Watch<Question> watch() {
        return agent.watch(new QuestionChanges(this));
    }

    /** Returns the certificate of a result, as the text of a file that {@code murmur verify} checks. */
    public String certificate(String id) {
        return agent.send(Request.get("decisions", id, "certificate"))
                .path("certificate")
                .asText();
    }

    /** Returns the voters. */
    public Voters voters() {
        return Voters.of(agent.send(Request.get("voters")));
    }

    /** Watches the voters: the current ones, then each change. */
    public Watch<Voters> watchVoters() {
        return agent.watchState(Request.get("voters", "watch"), "voters", Voters::of);
    }
}

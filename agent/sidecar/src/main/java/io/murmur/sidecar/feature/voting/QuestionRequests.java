package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionsDocument;
import io.murmur.sidecar.feature.voting.QuestionFinder.Closed;
import io.murmur.sidecar.feature.voting.QuestionFinder.Finding;
import io.murmur.sidecar.feature.voting.QuestionFinder.Open;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.Question;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles the requests that ask, read, answer and cancel questions. */
final class QuestionRequests {

    private final Voting voting;
    private final Node node;
    private final Entries entries;
    private final VotingPreconditions needs;

    QuestionRequests(Voting voting, Entries entries) {
        this.voting = voting;
        this.node = voting.node();
        this.entries = entries;
        this.needs = new VotingPreconditions(node);
    }

    QuestionsDocument list() throws ApiException {
        needs.requireAuthority();
        return QuestionFinder.describe(voting.board().view());
    }

    ApiResponse watch(@Nullable String id) throws ApiException {
        needs.requireAuthority();
        if (id != null && !id.matches("\\p{XDigit}{1,64}")) {
            throw ApiException.badRequest("question must be the id of a question, or its first digits");
        }
        return QuestionStream.response(
                voting.board(),
                id == null ? "" : id.toLowerCase(Locale.ROOT),
                node.config().api().heartbeat().nanos());
    }

    /** Returns a question, after waiting up to {@code wait} for its result. */
    QuestionDocument read(String id, Duration wait) throws ApiException {
        needs.requireAuthority();
        if (wait.isPositive()) {
            voting.board().holdRequest(view -> closed(view, id), wait.toNanos());
        }
        DecisionView view = voting.board().view();
        return QuestionFinder.describe(view, find(view, id));
    }

    private static @Nullable Finding closed(DecisionView view, String id) {
        try {
            return QuestionFinder.find(view, id) instanceof Closed closed ? closed : null;
        } catch (ApiException ambiguous) {
            return null;
        }
    }

    private static Finding find(DecisionView view, String id) throws ApiException {
        Finding found = QuestionFinder.find(view, id);
        if (found == null) {
            throw new ApiException(
                    Problem.notFound("this agent knows no question whose id starts with \"" + id + "\""));
        }
        return found;
    }

    private static Open findOpen(DecisionView view, String id) throws ApiException {
        return switch (find(view, id)) {
            case Open open -> open;
            case Closed _ -> throw new ApiException(ProblemKind.CLOSED, "it cannot be changed any more");
        };
    }

    QuestionDocument ask(byte[] body) throws ApiException {
        needs.requireVoters(voting.board());
        Bytes question =
                QuestionBodies.question(body, node.wallMillis(node.nowNanos())).encode();
        byte[] key = AgentCalls.await(voting.decide((decisions, now) ->
                decisions.mayAsk() ? decisions.questionKey(UUID.randomUUID().toString()) : new byte[0]));
        if (key.length == 0) {
            throw new ApiException(
                    ProblemKind.QUESTIONS, "wait for a result or cancel a question; a non-voter may ask once a second");
        }
        var _ = entries.put(key, question.toArray(), Scope.SWARM, Condition.NONE);
        DecisionView view = voting.board().view();
        return QuestionFinder.describe(
                view, find(view, Question.id(key, question, new Hasher()).hex()));
    }

    /** Withdraws a question. The voters must agree on the cancellation, so the result follows later. */
    QuestionDocument cancel(String id) throws ApiException {
        needs.requireVoters(voting.board());
        DecisionView view = voting.board().view();
        Open open = findOpen(view, id);
        AskedQuestion asked = open.tally().asked();
        if (asked.author() != node.self().id()) {
            String author = Encodings.hex(asked.author());
            throw new ApiException(ProblemKind.KEY_OWNER, "only agent " + author + " can cancel it");
        }
        Optional<Bytes> withdrawal = AgentCalls.await(
                voting.decide((decisions, now) -> Optional.ofNullable(decisions.cancellation(asked.id()))));
        if (withdrawal.isEmpty()) {
            throw new ApiException(ProblemKind.CLOSED, "the result preceded the cancellation");
        }
        var _ = entries.put(asked.key().toArray(), withdrawal.get().toArray(), Scope.SWARM, Condition.NONE);
        return QuestionFinder.describe(view, open);
    }

    QuestionDocument answer(String id, byte[] body) throws ApiException {
        needs.requireVoters(voting.board());
        if (node.view().lifecycle() == Lifecycle.SILENT) {
            throw new ApiException(AgentCalls.duplicateIdentity());
        }
        Open open = findOpen(voting.board().view(), id);
        int choice = QuestionBodies.choice(body, open.tally().asked().question());
        Hash question = open.id();
        VoteOutcome outcome = AgentCalls.await(voting.vote(question, choice));
        Problem problem = problem(outcome);
        if (problem != null) {
            throw new ApiException(problem);
        }
        DecisionView view = voting.board().view();
        return QuestionFinder.describe(view, find(view, question.hex()));
    }

    private static @Nullable Problem problem(VoteOutcome outcome) {
        return switch (outcome) {
            case CAST -> null;
            case NO_SUCH_QUESTION -> Problem.of(ProblemKind.CLOSED, "the result preceded this answer");
            case NO_SUCH_CHOICE -> Problem.badRequest("the question has no such choice");
            case NOT_A_VOTER -> Problem.of(ProblemKind.NOT_A_VOTER, "answer at an agent that is a voter");
            case BARRED ->
                Problem.of(ProblemKind.NOT_A_VOTER, "it has lost its vote; `murmur voters` shows until when");
            case ANSWERED ->
                Problem.of(ProblemKind.ANSWERED, "it has already given a different answer, which is final");
            case NOT_SAVED ->
                Problem.of(
                        ProblemKind.NOT_SAVED,
                        "the answer was not sent, because the agent could not persist it; retry");
        };
    }

    CertificateDocument certificate(String id) throws ApiException {
        return new CertificateDocument(SwarmFile.CERTIFICATE.text(proof(id)));
    }

    DecisionProof proof(String id) throws ApiException {
        needs.requireVoters(voting.board());
        DecisionView view = voting.board().view();
        if (!(find(view, id) instanceof Closed closed)) {
            throw new ApiException(Problem.notFound("the question has no result yet"));
        }
        AskedQuestion asked = view.closed().get(closed.id());
        if (asked == null) {
            throw new ApiException(Problem.notFound("this agent does not know the text of the question"));
        }
        EpochTrail trail = VotingPreconditions.requireTrail(
                view, closed.certificate().block().epoch());
        return new DecisionProof(trail, asked.key(), asked.question().encode(), closed.certificate());
    }
}

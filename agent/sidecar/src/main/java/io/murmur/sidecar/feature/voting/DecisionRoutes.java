package io.murmur.sidecar.feature.voting;

import static io.murmur.sidecar.api.http.Parameter.WAIT;
import static io.murmur.sidecar.api.http.ProblemKind.ANSWERED;
import static io.murmur.sidecar.api.http.ProblemKind.CLOSED;
import static io.murmur.sidecar.api.http.ProblemKind.FORGED;
import static io.murmur.sidecar.api.http.ProblemKind.FOUNDED;
import static io.murmur.sidecar.api.http.ProblemKind.IDENTITY;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_OWNER;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_A_VOTER;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_SAVED;
import static io.murmur.sidecar.api.http.ProblemKind.NO_AUTHORITY;
import static io.murmur.sidecar.api.http.ProblemKind.NO_VOTERS;
import static io.murmur.sidecar.api.http.ProblemKind.QUESTIONS;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AnswerDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AskDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EvidenceDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionsDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.SupportDocument;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.List;
import java.util.stream.Stream;

/** The routes for questions and voters. */
public record DecisionRoutes(QuestionRequests questions, VoterRequests voters, SupportRequests support)
        implements Feature {
    private static final Parameter QUESTION = Parameter.query(
            "question", "Only the question whose id starts with this. A result that exists already is sent at once.");

    public static DecisionRoutes of(Voting voting, Entries entries) {
        return new DecisionRoutes(
                new QuestionRequests(voting, entries),
                new VoterRequests(voting, entries),
                new SupportRequests(voting, entries));
    }

    @Override
    public List<Route> routes() {
        return Stream.of(questionRoutes(), List.of(watchRoute()), voterRoutes(), supportRoutes())
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> questionRoutes() {
        return List.of(
                Route.get("/v1/questions", request -> ApiResponse.ok(questions.list()))
                        .readsState()
                        .summary("Lists the open questions, recent results, and the voters.")
                        .responds(QuestionsDocument.class)
                        .problems(NO_AUTHORITY),
                Route.post("/v1/questions", request -> ApiResponse.json(201, questions.ask(request.body())))
                        .readsState()
                        .summary("Asks the voters a question.")
                        .requestBody(AskDocument.class)
                        .responds(201, "application/json", QuestionDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, NO_VOTERS, QUESTIONS),
                Route.get(
                                "/v1/questions/{question}",
                                request -> ApiResponse.ok(questions.read(request.keyText(), request.duration(WAIT))))
                        .readsState()
                        .summary("Shows a question, and its result if it has one.")
                        .parameters(WAIT)
                        .responds(QuestionDocument.class)
                        .problems(NO_AUTHORITY, NOT_FOUND, NOT_RUNNING),
                Route.delete("/v1/questions/{question}", request -> ApiResponse.ok(questions.cancel(request.keyText())))
                        .readsState()
                        .summary("Cancels a question that this agent asked. The voters must agree on the cancellation.")
                        .responds(QuestionDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND, KEY_OWNER, CLOSED),
                Route.put(
                                "/v1/questions/{question}/answer",
                                request -> ApiResponse.ok(questions.answer(request.keyText(), request.body())))
                        .readsState()
                        .summary("Answers a question on behalf of this agent. The answer is final.")
                        .requestBody(AnswerDocument.class)
                        .responds(QuestionDocument.class)
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND, NOT_A_VOTER, ANSWERED, CLOSED)
                        .problems(NOT_SAVED, IDENTITY, NOT_RUNNING),
                Route.get(
                                "/v1/decisions/{question}/certificate",
                                request -> ApiResponse.ok(questions.certificate(request.keyText())))
                        .readsState()
                        .summary("Returns the certificate with which a third party can verify a result.")
                        .responds(CertificateDocument.class)
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND));
    }

    private Route watchRoute() {
        return Route.get("/v1/questions-watch", request -> questions.watch(request.text(QUESTION)))
                .readsState()
                .summary("Watches questions and their results, as server-sent events.")
                .parameters(QUESTION)
                .responds(
                        new Route.Event(
                                QuestionStream.EVENT,
                                "A question that is open at the start, a new question, or a result.",
                                QuestionDocument.class),
                        new Route.Event("ready", "All open questions have been sent. Changes follow.", null))
                .problems(NO_AUTHORITY, WATCHERS);
    }

    private List<Route> voterRoutes() {
        return List.of(
                Route.get("/v1/voters", request -> ApiResponse.ok(voters.list()))
                        .readsState()
                        .summary("Lists the voters, and the history of their standing.")
                        .responds(VotersDocument.class)
                        .problems(NO_AUTHORITY),
                Route.get("/v1/voters/watch", request -> voters.watch())
                        .readsState()
                        .summary("Watches the voters, as server-sent events.")
                        .responds(new Route.Event(
                                VoterRequests.EVENT,
                                "The voters, their rule, weights, scores or reachability changed. The first event is the current state.",
                                VotersDocument.class))
                        .problems(NO_AUTHORITY, WATCHERS),
                Route.get("/v1/voters/{voter}/evidence", request -> ApiResponse.ok(voters.evidence(request.keyText())))
                        .readsState()
                        .summary("Returns the proof that a voter, given by name or id, signed conflicting messages.")
                        .responds(EvidenceDocument.class)
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND),
                Route.get("/v1/epoch", request -> ApiResponse.ok(voters.trail()))
                        .readsState()
                        .summary("Returns the proof of the current voter set, for the authority.")
                        .responds(TrailDocument.class)
                        .problems(NO_AUTHORITY, NO_VOTERS, NOT_FOUND),
                Route.post("/v1/epoch", request -> ApiResponse.ok(voters.found(request)))
                        .readsState()
                        .role(AccessRole.ADMIN)
                        .summary("Publishes a voter set. The body is the file that `murmur ca found` writes.")
                        .binaryRequestBody()
                        .responds(EpochDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, FORGED, FOUNDED));
    }

    private List<Route> supportRoutes() {
        return List.of(
                Route.post("/v1/epoch/support", request -> ApiResponse.ok(support.collect(request.duration(WAIT))))
                        .readsState()
                        .role(AccessRole.ADMIN)
                        .summary("Collects the voters' signed support for weight factors, for the authority.")
                        .parameters(WAIT)
                        .responds(SupportDocument.class)
                        .writesEntries()
                        .problems(NO_AUTHORITY, NOT_RUNNING));
    }
}

package io.murmur.sidecar.voting;

import static io.murmur.sidecar.http.Parameter.WAIT;
import static io.murmur.sidecar.http.ProblemKind.ANSWERED;
import static io.murmur.sidecar.http.ProblemKind.CLOSED;
import static io.murmur.sidecar.http.ProblemKind.FORGED;
import static io.murmur.sidecar.http.ProblemKind.FOUNDED;
import static io.murmur.sidecar.http.ProblemKind.IDENTITY;
import static io.murmur.sidecar.http.ProblemKind.KEY_OWNER;
import static io.murmur.sidecar.http.ProblemKind.NOT_A_VOTER;
import static io.murmur.sidecar.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.http.ProblemKind.NOT_SAVED;
import static io.murmur.sidecar.http.ProblemKind.NO_AUTHORITY;
import static io.murmur.sidecar.http.ProblemKind.NO_VOTERS;
import static io.murmur.sidecar.http.ProblemKind.QUESTIONS;

import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.voting.DecisionDocuments.AnswerDocument;
import io.murmur.sidecar.voting.DecisionDocuments.AskDocument;
import io.murmur.sidecar.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.voting.DecisionDocuments.EvidenceDocument;
import io.murmur.sidecar.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.voting.DecisionDocuments.QuestionsDocument;
import io.murmur.sidecar.voting.DecisionDocuments.RevocationDocument;
import io.murmur.sidecar.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.voting.DecisionDocuments.VotersDocument;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The routes for questions, voters and revocations. */
public record DecisionRoutes(QuestionRequests questions, VoterRequests voters, RevocationRequests revocations)
        implements Feature {
    public static DecisionRoutes of(Node node, Entries entries) {
        return new DecisionRoutes(
                new QuestionRequests(node, entries),
                new VoterRequests(node, entries),
                new RevocationRequests(node, entries));
    }

    @Override
    public List<Route> routes() {
        return Stream.of(questionRoutes(), voterRoutes()).flatMap(List::stream).toList();
    }

    private List<Route> questionRoutes() {
        return List.of(
                Route.get("/v1/questions", request -> ApiResponse.json(200, questions.list()))
                        .does("Lists the open questions, recent results, and the voters.")
                        .tells(QuestionsDocument.class)
                        .refuses(NO_AUTHORITY),
                Route.post(
                                "/v1/questions",
                                request -> ApiResponse.json(201, questions.ask(request.body(), request.creation())))
                        .does("Asks the voters a question.")
                        .reads(AskDocument.class)
                        .tells(201, "application/json", QuestionDocument.class)
                        .writesEntries()
                        .refuses(NO_AUTHORITY, NO_VOTERS, QUESTIONS),
                Route.get(
                                "/v1/questions/{question}",
                                request -> ApiResponse.json(200, questions.read(id(request), request.duration(WAIT))))
                        .does("Shows a question, and its result if it has one.")
                        .takes(WAIT)
                        .tells(QuestionDocument.class)
                        .refuses(NO_AUTHORITY, NOT_FOUND, NOT_RUNNING),
                Route.delete(
                                "/v1/questions/{question}",
                                request -> ApiResponse.json(200, questions.cancel(id(request), request.creation())))
                        .does("Cancels a question that this agent asked. The voters must agree on the cancellation.")
                        .tells(QuestionDocument.class)
                        .writesEntries()
                        .refuses(NO_AUTHORITY, NO_VOTERS, NOT_FOUND, KEY_OWNER, CLOSED),
                Route.put(
                                "/v1/questions/{question}/answer",
                                request -> ApiResponse.json(200, questions.answer(id(request), request.body())))
                        .does("Answers a question on behalf of this agent. The answer is final.")
                        .reads(AnswerDocument.class)
                        .tells(QuestionDocument.class)
                        .refuses(NO_AUTHORITY, NO_VOTERS, NOT_FOUND, NOT_A_VOTER, ANSWERED, CLOSED)
                        .refuses(NOT_SAVED, IDENTITY, NOT_RUNNING),
                Route.get(
                                "/v1/decisions/{question}/certificate",
                                request -> ApiResponse.json(200, questions.certificate(id(request))))
                        .does("Returns the certificate with which a third party can verify a result.")
                        .tells(CertificateDocument.class)
                        .refuses(NO_AUTHORITY, NO_VOTERS, NOT_FOUND));
    }

    private List<Route> voterRoutes() {
        return List.of(
                Route.get("/v1/voters", request -> ApiResponse.json(200, voters.list()))
                        .does("Lists the voters, and the history of their standing.")
                        .tells(VotersDocument.class)
                        .refuses(NO_AUTHORITY),
                Route.get("/v1/voters/{voter}/evidence", request -> ApiResponse.json(200, voters.evidence(id(request))))
                        .does("Returns the proof that a voter, given by name or id, signed conflicting messages.")
                        .tells(EvidenceDocument.class)
                        .refuses(NO_AUTHORITY, NO_VOTERS, NOT_FOUND),
                Route.get("/v1/epoch", request -> ApiResponse.json(200, voters.trail()))
                        .does("Returns the proof of the current voter set, for the authority.")
                        .tells(TrailDocument.class)
                        .refuses(NO_AUTHORITY, NO_VOTERS, NOT_FOUND),
                Route.post(
                                "/v1/epoch",
                                request -> ApiResponse.json(200, voters.found(request.body(), request.creation())))
                        .needs(AccessRole.ADMIN)
                        .does("Publishes a voter set. The body is the file that `murmur ca found` writes.")
                        .readsBytes()
                        .tells(EpochDocument.class)
                        .writesEntries()
                        .refuses(NO_AUTHORITY, FORGED, FOUNDED),
                Route.post(
                                "/v1/revocations",
                                request ->
                                        ApiResponse.json(200, revocations.publish(request.body(), request.creation())))
                        .needs(AccessRole.ADMIN)
                        .does("Publishes a revocation. The body is a file that `murmur ca revoke` writes.")
                        .readsBytes()
                        .tells(RevocationDocument.class)
                        .writesEntries()
                        .refuses(NO_AUTHORITY, FORGED));
    }

    private static String id(ApiRequest request) throws ApiException {
        return new String(request.key(), StandardCharsets.UTF_8);
    }
}

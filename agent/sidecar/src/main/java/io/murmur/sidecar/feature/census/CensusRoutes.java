package io.murmur.sidecar.feature.census;

import static io.murmur.sidecar.api.http.ProblemKind.ANSWERED;
import static io.murmur.sidecar.api.http.ProblemKind.CENSUS;
import static io.murmur.sidecar.api.http.ProblemKind.CLOSED;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_OWNER;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_A_VOTER;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_SAVED;
import static io.murmur.sidecar.api.http.ProblemKind.NO_AUTHORITY;
import static io.murmur.sidecar.api.http.ProblemKind.QUESTIONS;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsUnavailableException;
import io.murmur.config.Config;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusesDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.RollRequestDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AnswerDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AskDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.CensusView;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes for censuses. Also keeps the roll loaded, and reports why the agent cannot take part. */
public final class CensusRoutes implements Feature {
    /** How often a watch at the asker reports new counts. */
    private static final long COUNTS_NANOS = 1_000_000_000;

    private final Voting voting;
    private final Node node;
    private final @Nullable RollLoader loader;
    private final CensusRequests requests;

    public CensusRoutes(Voting voting, OwnerKey owner) {
        Config.Security security = voting.node().config().security();
        this.voting = voting;
        this.node = voting.node();
        this.loader = security.roll().isEmpty()
                ? null
                : new RollLoader(
                        Path.of(security.roll()),
                        voting.authorities(),
                        voting.board().censuses(),
                        task -> Thread.ofPlatform().daemon().name("murmur-roll").start(task));
        this.requests = new CensusRequests(voting, owner, loader);
    }

    @Override
    public List<Route> routes() {
        return Stream.of(agentRoutes(), censusRoutes()).flatMap(List::stream).toList();
    }

    private List<Route> agentRoutes() {
        return List.of(
                Route.get("/v1/census/request", request -> ApiResponse.ok(requests.rollRequest()))
                        .summary("Returns this agent's request for a place on the roll, for the authority.")
                        .responds(RollRequestDocument.class)
                        .problems(NO_AUTHORITY, CENSUS),
                Route.get("/v1/census/watch", request -> watch(requests.board()))
                        .readsState()
                        .summary("Watches the censuses that this agent knows, as server-sent events.")
                        .responds(new Route.Event(
                                "censuses",
                                "A census opened or closed, or its counts or this agent's part changed. The first event is sent immediately.",
                                CensusesDocument.class))
                        .problems(NO_AUTHORITY, WATCHERS));
    }

    private List<Route> censusRoutes() {
        return List.of(
                Route.get("/v1/censuses", request -> ApiResponse.ok(CensusDescriptions.describe(requests.board())))
                        .readsState()
                        .summary("Lists the open censuses and recent results.")
                        .responds(CensusesDocument.class)
                        .problems(NO_AUTHORITY),
                Route.post("/v1/censuses", request -> ApiResponse.json(201, requests.ask(request.body())))
                        .readsState()
                        .summary(
                                "Asks every agent of this agent's roll a question, which stays open for at most 30 days.")
                        .requestBody(AskDocument.class)
                        .responds(201, "application/json", CensusDocument.class)
                        .problems(NO_AUTHORITY, CENSUS, QUESTIONS, NOT_SAVED, NOT_RUNNING),
                Route.get(
                                "/v1/censuses/{question}",
                                request -> ApiResponse.ok(
                                        requests.read(request.keyText(), request.duration(Parameter.WAIT))))
                        .readsState()
                        .summary("Shows a census, and its result if it has one.")
                        .parameters(Parameter.WAIT)
                        .responds(CensusDocument.class)
                        .problems(NO_AUTHORITY, NOT_FOUND, NOT_RUNNING),
                Route.delete("/v1/censuses/{question}", request -> ApiResponse.ok(requests.cancel(request.keyText())))
                        .readsState()
                        .summary("Cancels a census that this agent asked.")
                        .responds(CensusDocument.class)
                        .problems(NO_AUTHORITY, NOT_FOUND, KEY_OWNER, CLOSED, NOT_SAVED, NOT_RUNNING),
                Route.put(
                                "/v1/censuses/{question}/answer",
                                request -> ApiResponse.ok(requests.answer(request.keyText(), request.body())))
                        .readsState()
                        .summary("Answers a census on behalf of this agent. The answer is final.")
                        .requestBody(AnswerDocument.class)
                        .responds(CensusDocument.class)
                        .problems(
                                NO_AUTHORITY, NOT_FOUND, NOT_A_VOTER, ANSWERED, CLOSED, CENSUS, NOT_SAVED, NOT_RUNNING),
                Route.get(
                                "/v1/censuses/{question}/certificate",
                                request -> ApiResponse.ok(requests.certificate(request.keyText())))
                        .readsState()
                        .summary("Returns the certificate of a census that this agent asked.")
                        .responds(CertificateDocument.class)
                        .problems(NO_AUTHORITY, NOT_FOUND, NOT_RUNNING));
    }

    private ApiResponse watch(CensusBoard board) {
        return LatestValueStream.response(
                "censuses", node.config().api().heartbeat().nanos(), board::addListener, board::removeListener, () -> {
                    boolean counts =
                            board.view().stream().anyMatch(view -> view.result().isOpen() && view.isOwn());
                    CensusesDocument document = CensusDescriptions.describe(board);
                    return new LatestValueStream.Snapshot(document, document, counts ? COUNTS_NANOS : -1);
                });
    }

    @Override
    public void tick() {
        String error = loader == null ? "" : loader.poll();
        if (error.isEmpty() && voting.board().censuses().view().stream().anyMatch(CensusView::hasPlace)) {
            try {
                Bls.requireLibrary();
            } catch (BlsUnavailableException e) {
                error = String.valueOf(e.getMessage());
            }
        }
        if (error.isEmpty()) {
            node.troubles().clear(Trouble.CENSUS, "nothing keeps the agent from a census any more");
        } else {
            node.troubles().raise(Trouble.CENSUS, error);
        }
    }
}

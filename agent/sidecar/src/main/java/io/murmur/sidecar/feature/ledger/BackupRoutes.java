package io.murmur.sidecar.feature.ledger;

import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.ledger.BackupDocuments.ErasureDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreRequestDocument;
import io.murmur.sidecar.feature.trace.RecentSpans;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes for backups, restores and erasures. Handlers must be lambdas, as in {@link LedgerRoutes}.
 *
 * @param host null if this agent does not run the ledger
 */
record BackupRoutes(Node node, @Nullable LedgerHost host) {

    List<Route> all() {
        return Stream.of(
                        Route.post(
                                        "/v1/ledger-backups",
                                        request -> requests(request).backup())
                                .summary("Streams a consistent backup. It is complete only if its checksum matches.")
                                .responds(200, "application/octet-stream", null)
                                .problems(ProblemKind.CONTENDED, ProblemKind.WATCHERS, ProblemKind.COMPACTED),
                        Route.post(
                                        "/v1/ledger-restores",
                                        request -> requests(request).startRestore())
                                .summary(
                                        "Starts a restore: drops all keys, and serves none until the restore is finished.")
                                .requestBody(RestoreRequestDocument.class)
                                .responds(RestoreDocument.class)
                                .problems(
                                        ProblemKind.IN_USE,
                                        ProblemKind.FULL,
                                        ProblemKind.OUTCOME_UNKNOWN,
                                        ProblemKind.CONTENDED),
                        Route.post(
                                        "/v1/ledger-restores/{restore}/rows",
                                        request -> requests(request).load())
                                .summary("Loads the body, which is one frame of rows from a backup file.")
                                .binaryRequestBody()
                                .responds(204, "", null)
                                .problems(ProblemKind.FULL, ProblemKind.OUTCOME_UNKNOWN, ProblemKind.CONTENDED),
                        Route.post(
                                        "/v1/ledger-restores/{restore}/finish",
                                        request -> requests(request).finishRestore())
                                .summary("Finishes a restore, so that the ledger serves keys again.")
                                .responds(204, "", null)
                                .problems(ProblemKind.OUTCOME_UNKNOWN, ProblemKind.CONTENDED),
                        Route.post("/v1/ledger-erasures", this::erase)
                                .summary("Makes all replicas remove deleted and overwritten values from their files.")
                                .parameters(LedgerRoutes.DEADLINE)
                                .responds(ErasureDocument.class)
                                .writesEntries())
                .map(route -> route.role(AccessRole.ADMIN).problems(ProblemKind.NO_LEDGER, ProblemKind.NO_QUORUM))
                .toList();
    }

    private ApiResponse erase(ApiRequest request) throws ApiException {
        ApiResponse report = requests(request).erase(node.config().ledger().deadline());
        RecentSpans.eraseEverywhere(node);
        return report;
    }

    private BackupRequests requests(ApiRequest request) throws ApiException {
        LedgerCalls calls = new LedgerRoutes(node, host).calls(request);
        return new BackupRequests(calls, request);
    }
}

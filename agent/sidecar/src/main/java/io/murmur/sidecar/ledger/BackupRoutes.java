package io.murmur.sidecar.ledger;

import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.ledger.BackupDocuments.ErasureDocument;
import io.murmur.sidecar.ledger.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.ledger.BackupDocuments.RestoreRequestDocument;
import io.murmur.sidecar.node.Node;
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
                                .does("Streams a consistent backup. It is complete only if its checksum matches.")
                                .tells(200, "application/octet-stream", null)
                                .refuses(ProblemKind.CONTENDED, ProblemKind.WATCHERS, ProblemKind.COMPACTED),
                        Route.post(
                                        "/v1/ledger-restores",
                                        request -> requests(request).startRestore())
                                .does(
                                        "Starts a restore: drops all keys, and serves none until the restore is finished.")
                                .reads(RestoreRequestDocument.class)
                                .tells(RestoreDocument.class)
                                .refuses(
                                        ProblemKind.IN_USE,
                                        ProblemKind.FULL,
                                        ProblemKind.OUTCOME_UNKNOWN,
                                        ProblemKind.CONTENDED),
                        Route.post(
                                        "/v1/ledger-restores/{restore}/rows",
                                        request -> requests(request).load())
                                .does("Loads the body, which is one frame of rows from a backup file.")
                                .readsBytes()
                                .tells(204, "", null)
                                .refuses(ProblemKind.FULL, ProblemKind.OUTCOME_UNKNOWN, ProblemKind.CONTENDED),
                        Route.post(
                                        "/v1/ledger-restores/{restore}/finish",
                                        request -> requests(request).finishRestore())
                                .does("Finishes a restore, so that the ledger serves keys again.")
                                .tells(204, "", null)
                                .refuses(ProblemKind.OUTCOME_UNKNOWN, ProblemKind.CONTENDED),
                        Route.post(
                                        "/v1/ledger-erasures",
                                        request -> requests(request)
                                                .erase(node.config().ledger().deadline()))
                                .does("Makes all replicas remove deleted and overwritten values from their files.")
                                .takes(LedgerRoutes.DEADLINE)
                                .tells(ErasureDocument.class))
                .map(route -> route.needs(AccessRole.ADMIN).refuses(ProblemKind.NO_LEDGER, ProblemKind.NO_QUORUM))
                .toList();
    }

    private BackupRequests requests(ApiRequest request) throws ApiException {
        LedgerCalls calls = new LedgerRoutes(node, host).calls(request);
        return new BackupRequests(calls, request);
    }
}

package io.murmur.sidecar.feature.ledger;

import io.murmur.config.ConfigDuration;
import io.murmur.ledger.backup.BackupSource;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.backup.LedgerRestore;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.ledger.BackupDocuments.ErasedReplicaDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.ErasureDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreRequestDocument;
import java.time.Duration;
import java.util.List;

/** Handles one backup, restore or erasure request. */
record BackupRequests(LedgerCalls calls, ApiRequest request) {

    ApiResponse backup() throws ApiException {
        BackupSource source = calls.administer(LedgerAdmin::backup);
        return ApiResponse.download(channel -> new BackupStream(source, channel).start());
    }

    ApiResponse startRestore() throws ApiException {
        RestoreRequestDocument body = restoreRequest();
        LedgerRestore.Begun started = calls.administer(admin ->
                        admin.restore().begin(body.counter(), body.margin(), body.shardBytes(), body.replace()))
                .orElseThrow(() -> new ApiException(
                        ProblemKind.IN_USE, "it has keys, sessions or an unfinished restore; nothing was changed"));
        return ApiResponse.ok(
                new RestoreDocument(Encodings.hex(started.id()), started.version(), Long.toString(started.version())));
    }

    private RestoreRequestDocument restoreRequest() throws ApiException {
        try {
            RestoreRequestDocument body = Json.readStrictly(request.body(), RestoreRequestDocument.class);
            if (body == null || body.shardBytes() == null || body.shardBytes().contains(null)) {
                throw new IllegalArgumentException("shardBytes needs a number for each shard");
            }
            return body;
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    ApiResponse load() throws ApiException {
        long id = LedgerCalls.id(LedgerCalls.name(request), "restore");
        return calls.administer(admin -> {
            admin.restore().load(id, request.body());
            return ApiResponse.noContent();
        });
    }

    ApiResponse finishRestore() throws ApiException {
        long id = LedgerCalls.id(LedgerCalls.name(request), "restore");
        return calls.administer(admin -> {
            admin.restore().finish(id);
            return ApiResponse.noContent();
        });
    }

    ApiResponse erase(ConfigDuration defaultDeadline) throws ApiException {
        Duration wait = request.sent(LedgerRoutes.DEADLINE) == null
                ? Duration.ofNanos(defaultDeadline.nanos())
                : request.duration(LedgerRoutes.DEADLINE);
        List<ErasedReplicaDocument> replicas = calls.administer(admin -> admin.erase(wait)).stream()
                .map(outcome -> new ErasedReplicaDocument(
                        outcome.shard(),
                        outcome.agent(),
                        outcome.agent(),
                        outcome.obstacle().isEmpty(),
                        outcome.obstacle().isEmpty() ? null : outcome.obstacle()))
                .toList();
        return ApiResponse.ok(
                new ErasureDocument(replicas.stream().allMatch(ErasedReplicaDocument::confirmed), replicas));
    }
}

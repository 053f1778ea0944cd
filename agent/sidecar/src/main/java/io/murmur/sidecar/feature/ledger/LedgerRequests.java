package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerPage;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.api.LedgerWatch;
import io.murmur.ledger.state.StepRules;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeysDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerProofDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.ShardDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionResultDocument;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Handles one request for the ledger's keys or status. */
record LedgerRequests(LedgerCalls calls, ApiRequest request) {
    ApiResponse get() throws ApiException {
        String key = LedgerCalls.name(request);
        LedgerValue found = calls.call(ledger -> ledger.get(key));
        if (!found.exists()) {
            throw new ApiException(Problem.notFound("the ledger has no such key"));
        }
        ApiResponse response = request.accepts("application/octet-stream")
                ? ApiResponse.bytes(found.value().toArray())
                : ApiResponse.ok(LedgerKeyDocument.of(found));
        return withEtag(response, found);
    }

    ApiResponse put() throws ApiException {
        LedgerValue written = change(new LedgerStep.Put(LedgerCalls.name(request), Bytes.of(request.body())));
        ApiResponse response = ApiResponse.ok(LedgerKeyDocument.bare(written));
        response.written = Long.toString(written.version());
        return withEtag(response, written);
    }

    ApiResponse delete() throws ApiException {
        return ApiResponse.ok(LedgerKeyDocument.bare(change(new LedgerStep.Delete(LedgerCalls.name(request)))));
    }

    private static ApiResponse withEtag(ApiResponse response, LedgerValue value) {
        return response.withHeader("ETag", "\"" + value.version() + "\"");
    }

    private LedgerValue change(LedgerStep step) throws ApiException {
        List<LedgerStep> steps = LedgerSteps.guarded(request, step);
        LedgerResult result = calls.call(ledger -> ledger.transact(steps));
        if (!result.committed()) {
            throw new ApiException(ProblemKind.PRECONDITION, result.reason());
        }
        return result.last();
    }

    ApiResponse transact() throws ApiException {
        List<LedgerStep> steps = LedgerSteps.read(request.body());
        LedgerResult result = calls.call(ledger -> ledger.transact(steps));
        if (!result.committed()) {
            LedgerKeyDocument found = result(steps.get(result.refusedStep()), result.last());
            return ApiResponse.ok(
                    new TransactionResultDocument(false, result.refusedStep(), result.reason(), List.of(found)));
        }
        List<LedgerKeyDocument> results = IntStream.range(0, steps.size())
                .mapToObj(i -> result(steps.get(i), result.values().get(i)))
                .toList();
        ApiResponse response = ApiResponse.ok(new TransactionResultDocument(true, null, null, results));
        response.keys = steps.stream()
                .filter(StepRules::mayWrite)
                .map(LedgerStep::key)
                .distinct()
                .toList();
        return response;
    }

    private static LedgerKeyDocument result(LedgerStep step, LedgerValue value) {
        return step instanceof LedgerStep.Get || value.value().length() > 0
                ? LedgerKeyDocument.of(value)
                : LedgerKeyDocument.bare(value);
    }

    ApiResponse list() throws ApiException {
        int limit = Math.min(request.number(Parameter.LIMIT), LedgerLimits.PAGE_KEYS_MAX);
        String prefix = text(LedgerRoutes.PREFIX);
        String after = text(Parameter.AFTER);
        String snapshot = text(LedgerRoutes.SNAPSHOT);
        if (snapshot.isEmpty()) {
            return page(calls.call(ledger -> ledger.list(prefix, after, limit)), null);
        }
        long id = snapshot.equals("new")
                ? calls.administer(admin -> admin.snapshot(prefix))
                : LedgerCalls.id(snapshot, "snapshot");
        return page(calls.administer(admin -> admin.list(id, after, limit)), Encodings.hex(id));
    }

    private static ApiResponse page(LedgerPage page, @Nullable String snapshot) {
        List<LedgerKeyDocument> keys =
                page.values().stream().map(LedgerKeyDocument::of).toList();
        return ApiResponse.ok(
                new LedgerKeysDocument(keys, page.more() ? keys.getLast().key() : null, page.cursor(), snapshot));
    }

    ApiResponse watch(long heartbeatNanos) throws ApiException {
        String prefix = text(LedgerRoutes.PREFIX);
        String since =
                Objects.requireNonNullElse(request.header(Parameter.LAST_EVENT_ID.name()), text(Parameter.SINCE));
        LedgerWatch watch = calls.call(ledger -> ledger.watch(prefix, since));
        return ApiResponse.stream(channel -> {
            LedgerStream stream = new LedgerStream(watch, new EventStream(channel));
            stream.start(heartbeatNanos);
            return stream;
        });
    }

    private String text(Parameter parameter) throws ApiException {
        return LedgerCalls.text(request, parameter);
    }

    ApiResponse prove() throws ApiException {
        String key = LedgerCalls.name(request);
        String version = request.sent(LedgerRoutes.VERSION);
        if (version != null && !version.matches("[1-9][0-9]{0,17}")) {
            throw ApiException.badRequest("version must be the version of a write, at least 1");
        }
        LedgerProof proof =
                calls.call(ledger -> version == null ? ledger.prove(key) : ledger.prove(key, Long.parseLong(version)));
        LedgerRoots.Anchor anchor = calls.host().roots().anchor(proof.root());
        if (anchor == null) {
            throw new ApiException(
                    ProblemKind.NOT_RUNNING,
                    "it cannot write the shard's root into the gossiped state now; see `murmur health`");
        }
        return ApiResponse.ok(LedgerProofDocument.of(
                proof, Entries.prove(anchor.state(), anchor.entry().keyBytes(), Scope.SWARM, Scope.SWARM)));
    }

    ApiResponse status() {
        LedgerStatus status = calls.host().inspect();
        return ApiResponse.ok(new LedgerStatusDocument(
                status.ledger(),
                status.shards().stream().map(ShardDocument::of).toList(),
                status.troubles().stream().map(LedgerTrouble::message).toList()));
    }
}

package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.PendingResponse;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.application.ApplicationKeys;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.host.write.Condition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles reads, writes and deletes of a single key, including conditional ones. */
record EntryRequests(Entries entries, RequestKeys keys, ApplicationKeys owned) {

    ApiResponse read(ApiRequest request) throws ApiException {
        Entry entry = entries.get(keys.forRead(request), request.scope());
        ApiResponse response = Preconditions.of(request).isNotModified(entry)
                ? ApiResponse.notModified()
                : request.accepts("application/octet-stream")
                        ? ApiResponse.bytes(entries.value(entry))
                        : ApiResponse.ok(entries.document(entry));
        return response.withHeader("ETag", Preconditions.tag(entry));
    }

    /** Returns the handler of writes. One that waits only for the local agent needs no thread. */
    Route.AsyncHandler put() {
        return new Route.AsyncHandler() {
            @Override
            public ApiResponse handle(ApiRequest request) throws ApiException {
                Replication replication = Replication.of(request);
                Entry written = entries.awaitEntry(startPut(request), request.body().length);
                return awaitCopies(written, replication, response(written));
            }

            @Override
            public @Nullable PendingResponse start(ApiRequest request) throws ApiException {
                boolean blocks = Replication.of(request).copies > 1
                        || request.text(Parameter.WRITERS) != null
                        || entries.mayBlock(request.body());
                return blocks
                        ? null
                        : entries.respond(
                                startPut(request), written -> response(written).wrote(written));
            }
        };
    }

    private CompletableFuture<Outcome> startPut(ApiRequest request) throws ApiException {
        byte[] key = keys.forWrite(request);
        Scope scope = request.scope();
        Lifetime lifetime = Lifetimes.of(request);
        Condition condition = Preconditions.of(request).asCondition();
        return owned.write(
                request.text(Applications.APPLICATION),
                key,
                scope,
                () -> entries.startPut(key, request.body(), scope, lifetime, condition));
    }

    private ApiResponse response(Entry written) {
        return ApiResponse.ok(entries.document(written)).withHeader("ETag", Preconditions.tag(written));
    }

    ApiResponse delete(ApiRequest request) throws ApiException {
        Replication replication = Replication.of(request);
        Entry deleted = entries.delete(
                keys.forWrite(request),
                request.scope(),
                Preconditions.of(request).asCondition());
        return awaitCopies(deleted, replication, ApiResponse.ok(EntryDocument.of(deleted)));
    }

    /** Waits for the requested copies. A timeout fails the request but does not undo the write. */
    private ApiResponse awaitCopies(Entry written, Replication replication, ApiResponse response) {
        try {
            entries.awaitCopies(written, replication.copies, replication.within);
            return response.wrote(written);
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem()).wrote(written);
        }
    }

    /** The number of agents that must have the entry before the response, and the timeout. */
    private record Replication(int copies, Duration within) {
        static Replication of(ApiRequest request) throws ApiException {
            int copies = request.number(Parameter.COPIES);
            if (copies > 1 && request.scope() == Scope.AGENT) {
                throw ApiException.badRequest("keys of scope agent are not replicated, so copies must be 1");
            }
            return new Replication(copies, request.duration(Parameter.WITHIN));
        }
    }
}

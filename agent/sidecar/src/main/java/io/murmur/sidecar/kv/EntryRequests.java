package io.murmur.sidecar.kv;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.node.Node;
import java.time.Duration;

/** Answers requests to read, write or delete the entry of one key, with their conditions. */
final class EntryRequests {
    private final Entries entries;
    private final RequestKeys keys;
    private final Node node;

    EntryRequests(Node node, Entries entries, RequestKeys keys) {
        this.node = node;
        this.entries = entries;
        this.keys = keys;
    }

    ApiResponse read(ApiRequest request) throws ApiException {
        Entry entry = entries.get(keys.read(request), request.scope());
        ApiResponse response = Preconditions.of(request).isKnown(entry)
                ? ApiResponse.notModified()
                : request.accepts("application/octet-stream")
                        ? ApiResponse.bytes(entries.value(entry))
                        : ApiResponse.json(200, entries.document(entry));
        return response.with("ETag", Preconditions.tag(entry));
    }

    ApiResponse put(ApiRequest request) throws ApiException {
        Spreading spreading = Spreading.of(request);
        Entry written = entries.put(
                keys.written(request),
                request.body(),
                request.scope(),
                Lifetimes.of(request, node),
                Preconditions.of(request),
                request.creation());
        ApiResponse answer = ApiResponse.json(200, entries.document(written)).with("ETag", Preconditions.tag(written));
        return spread(written, spreading, answer);
    }

    ApiResponse delete(ApiRequest request) throws ApiException {
        Spreading spreading = Spreading.of(request);
        Entry deleted =
                entries.delete(keys.written(request), request.scope(), Preconditions.of(request), request.creation());
        return spread(deleted, spreading, ApiResponse.json(200, EntryDocument.of(deleted)));
    }

    /** Answers when enough agents hold what was written. If they do not in time, it is written all the same. */
    private ApiResponse spread(Entry written, Spreading spreading, ApiResponse answer) {
        try {
            entries.spread(written, spreading.copies, spreading.within);
            return answer.wrote(written);
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem()).wrote(written);
        }
    }

    /** The number of agents that must hold the entry before the answer, and the time that this may take. */
    private record Spreading(int copies, Duration within) {
        static Spreading of(ApiRequest request) throws ApiException {
            int copies = request.number(Parameter.COPIES);
            if (copies > 1 && request.scope() == Scope.AGENT) {
                throw new ApiException(Problem.badRequest("keys of scope agent have one copy"));
            }
            return new Spreading(copies, request.duration(Parameter.WITHIN));
        }
    }
}

package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Parameter.PREFIX;
import static io.murmur.sidecar.api.http.Parameter.SCOPE;
import static io.murmur.sidecar.api.http.Parameter.WRITERS;

import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.WrittenDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.host.write.GuardedDraft;
import java.util.ArrayList;
import java.util.List;

/** Handles batch writes and bulk deletes. */
final class BatchRequests {
    /** The maximum number of keys that one request deletes. That takes a second or two. */
    private static final int DELETED_MAX = 4_096;

    private final Node node;
    private final Entries entries;
    private final RequestKeys keys;
    private final ChangeReader reader;

    BatchRequests(Node node, Entries entries, RequestKeys keys) {
        this.node = node;
        this.entries = entries;
        this.keys = keys;
        this.reader = new ChangeReader(node, keys);
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/entries", this::write)
                        .summary("Writes and deletes up to 128 entries atomically.")
                        .requestBody(ChangesDocument.class)
                        .responds(WrittenDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.KEY_OWNER, ProblemKind.RESERVED),
                Route.delete("/v1/entries", this::delete)
                        .summary("Deletes the entries that match `prefix` or `writers`, up to 4,096 per request.")
                        .parameters(SCOPE, WRITERS, PREFIX)
                        .responds(DeletedDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.KEY_OWNER));
    }

    private ApiResponse write(ApiRequest request) throws ApiException {
        List<EntryDocument> written = apply(reader.read(request.body())).stream()
                .map(entries::document)
                .toList();
        return ApiResponse.json(200, new WrittenDocument(written))
                .wrote(written.stream().map(EntryDocument::label).toList());
    }

    private List<Entry> apply(List<GuardedDraft> drafts) throws ApiException {
        AgentCalls.requireAdmitted(node);
        return switch (AgentCalls.await(node.writes().write(drafts))) {
            case BatchOutcome.Written(List<Entry> applied) -> applied;
            case BatchOutcome.Rejected(WriteRejection reason, int draft) ->
                throw new ApiException(
                        drafts.size() > 1
                                ? AgentCalls.problemFor(node, reason).forChange(draft)
                                : AgentCalls.problemFor(node, reason));
        };
    }

    private ApiResponse delete(ApiRequest request) throws ApiException {
        Scope scope = request.scope();
        KeyPrefixes prefixes = keys.prefixes(request);
        if (prefixes.isUnfiltered()) {
            throw ApiException.badRequest("a non-empty prefix or writers is required");
        }
        List<GuardedDraft> drafts = new ArrayList<>();
        View view = node.view();
        view.of(scope).forEach(scope, entry -> {
            byte[] key = entry.keyBytes();
            if (drafts.size() <= DELETED_MAX
                    && prefixes.matches(key)
                    && view.isVisible(entry)
                    && !Entries.isReserved(entry)) {
                EntryDraft draft = new EntryDraft(Bytes.of(key), new EntryDraft.Deletion(), scope);
                drafts.add(new GuardedDraft(draft, Condition.NONE));
            }
        });
        int deleted = Math.min(drafts.size(), DELETED_MAX);
        for (int from = 0; from < deleted; from += ChangeReader.CHANGES_MAX) {
            int to = Math.min(deleted, from + ChangeReader.CHANGES_MAX);
            try {
                var _ = apply(drafts.subList(from, to));
            } catch (ApiException e) {
                throw from == 0 ? e : new ApiException(e.problem().withContext(from + " keys were already deleted"));
            }
        }
        return ApiResponse.json(200, new DeletedDocument(deleted, drafts.size() > DELETED_MAX));
    }
}

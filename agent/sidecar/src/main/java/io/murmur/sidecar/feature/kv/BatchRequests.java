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
import java.util.concurrent.TimeUnit;

/** Handles batch writes and bulk deletes. */
final class BatchRequests {
    /** The maximum number of keys that one request deletes. That takes a second or two. */
    private static final int DELETED_MAX = 4_096;

    /** A deletion that is slowed responds after this long, well before its client's timeout. */
    private static final long DELETION_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);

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
                        .problems(
                                ProblemKind.NOT_FOUND,
                                ProblemKind.KEY_OWNER,
                                ProblemKind.RESERVED,
                                ProblemKind.INCOMPLETE,
                                ProblemKind.JOINING),
                Route.delete("/v1/entries", this::delete)
                        .summary("Deletes the entries that match `prefix` or `writers`, up to 4,096 per request.")
                        .parameters(SCOPE, WRITERS, PREFIX)
                        .responds(DeletedDocument.class)
                        .writesEntries()
                        .problems(
                                ProblemKind.NOT_FOUND,
                                ProblemKind.KEY_OWNER,
                                ProblemKind.INCOMPLETE,
                                ProblemKind.JOINING));
    }

    private ApiResponse write(ApiRequest request) throws ApiException {
        List<GuardedDraft> drafts = new ArrayList<>();
        for (GuardedDraft change : reader.read(request.body())) {
            drafts.add(prepare(change));
        }
        List<EntryDocument> written =
                apply(drafts).stream().map(entries::document).toList();
        return ApiResponse.ok(new WrittenDocument(written))
                .wrote(written.stream().map(EntryDocument::label).toList());
    }

    /** Treats a change as a request for its key alone would. A key that has ended is erased, but fails the batch. */
    private GuardedDraft prepare(GuardedDraft change) throws ApiException {
        EntryDraft draft = change.draft();
        if (!change.condition().equals(Condition.PRESENT)) {
            entries.requireCheckable(change.condition(), draft.scope());
            return change;
        }
        View view = entries.awaitView(draft.scope());
        if (Entries.mayLack(view, draft.scope())) {
            return new GuardedDraft(draft, Condition.NONE);
        }
        var _ = entries.eraseEnded(view, draft.key().toArray(), draft.scope());
        return change;
    }

    private List<Entry> apply(List<GuardedDraft> drafts) throws ApiException {
        AgentCalls.requireAdmitted(node);
        return switch (AgentCalls.awaitWrite(node.writes().write(drafts), ChangeReader.BYTES_MAX)) {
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
        var _ = entries.awaitView(scope);
        KeyIndex.Snapshot index = entries.index().current();
        View view = index.view();
        List<Entry> found = index.values(scope, prefixes)
                .filter(entry -> view.isVisible(entry) || entries.isErasable(view, entry))
                .limit(DELETED_MAX + 1)
                .toList();
        int done = delete(found.subList(0, Math.min(found.size(), DELETED_MAX)), view);
        boolean more = done < found.size();
        if (!more && Entries.mayLack(view, scope)) {
            throw new ApiException(
                    ProblemKind.INCOMPLETE,
                    "this agent deleted the matching keys that it had, but others may remain; repeat this at an agent that is ready");
        }
        if (!more) {
            AgentCalls.await(node.synced()); // an earlier attempt may have left unsaved deletions
        }
        return ApiResponse.ok(new DeletedDocument(visible(found.subList(0, done), view), more));
    }

    /** Deletes entries in their order, and returns how many. It stops early if the agent is busy. */
    private int delete(List<Entry> found, View view) throws ApiException {
        long startNanos = System.nanoTime();
        int done = 0;
        while (done < found.size() && System.nanoTime() - startNanos < DELETION_NANOS_MAX) {
            List<Entry> batch = found.subList(done, Math.min(found.size(), done + ChangeReader.CHANGES_MAX));
            try {
                var _ = apply(batch.stream().map(BatchRequests::deletion).toList());
            } catch (ApiException e) {
                if (done == 0) {
                    throw e;
                } else if (e.problem().is(ProblemKind.BUSY)) {
                    break; // a 429 would say that the request had no effect
                }
                int deleted = visible(found.subList(0, done), view);
                throw new ApiException(e.problem().withContext(deleted + " keys were already deleted"));
            }
            done += batch.size();
        }
        return done;
    }

    private static int visible(List<Entry> entries, View view) {
        return (int) entries.stream().filter(view::isVisible).count();
    }

    private static GuardedDraft deletion(Entry entry) {
        return new GuardedDraft(
                new EntryDraft(Bytes.of(entry.keyBytes()), new EntryDraft.Deletion(), entry.scope()), Condition.NONE);
    }
}

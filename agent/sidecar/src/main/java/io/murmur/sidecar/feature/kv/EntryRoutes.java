package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Parameter.AFTER;
import static io.murmur.sidecar.api.http.Parameter.COPIES;
import static io.murmur.sidecar.api.http.Parameter.IF_MATCH;
import static io.murmur.sidecar.api.http.Parameter.IF_NONE_MATCH;
import static io.murmur.sidecar.api.http.Parameter.LIFETIME;
import static io.murmur.sidecar.api.http.Parameter.LIMIT;
import static io.murmur.sidecar.api.http.Parameter.PREFIX;
import static io.murmur.sidecar.api.http.Parameter.SCOPE;
import static io.murmur.sidecar.api.http.Parameter.TTL;
import static io.murmur.sidecar.api.http.Parameter.UNDER;
import static io.murmur.sidecar.api.http.Parameter.WITHIN;
import static io.murmur.sidecar.api.http.Parameter.WRITERS;
import static io.murmur.sidecar.api.http.ProblemKind.ELSEWHERE;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_OWNER;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_SIZE;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.PRECONDITION;
import static io.murmur.sidecar.api.http.ProblemKind.RESERVED;

import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.application.ApplicationKeys;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes that read, write, list and prove entries. */
public record EntryRoutes(Node node, Entries entries, RequestKeys keys, ApplicationKeys owned) implements Feature {
    @Override
    public List<Route> routes() {
        return Stream.of(entryRoutes(), new BatchRequests(node, entries, keys).routes(), proofRoutes())
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> entryRoutes() {
        EntryRequests keyed = new EntryRequests(entries, keys, owned);
        return List.of(
                Route.get("/v1/entries", this::list)
                        .readsState()
                        .summary(
                                "Lists entries in key order. The agents' internal entries are included only with `prefix` or `writers`.")
                        .parameters(SCOPE, WRITERS, PREFIX, LIMIT, AFTER)
                        .responds(EntriesDocument.class)
                        .problems(NOT_FOUND),
                Route.get("/v1/entries/{key}", keyed::read)
                        .readsState()
                        .summary("Reads an entry, or only its value with `Accept: application/octet-stream`.")
                        .parameters(SCOPE, WRITERS, IF_MATCH, IF_NONE_MATCH)
                        .responds(EntryDocument.class)
                        .responds(200, "application/octet-stream", null)
                        .responds(304, "", null)
                        .problems(KEY_SIZE, NOT_FOUND, PRECONDITION, ELSEWHERE, NOT_RUNNING),
                Route.put("/v1/entries/{key}", keyed.put())
                        .summary("Writes the body as the value of a key.")
                        .binaryRequestBody()
                        .parameters(
                                SCOPE,
                                WRITERS,
                                TTL,
                                LIFETIME,
                                Applications.APPLICATION,
                                COPIES,
                                WITHIN,
                                IF_MATCH,
                                IF_NONE_MATCH)
                        .responds(EntryDocument.class)
                        .writesEntries()
                        .problems(
                                NOT_FOUND,
                                KEY_OWNER,
                                RESERVED,
                                ProblemKind.NO_APPLICATION,
                                ProblemKind.INCOMPLETE,
                                ProblemKind.JOINING),
                Route.delete("/v1/entries/{key}", keyed::delete)
                        .summary("Deletes an entry.")
                        .parameters(SCOPE, WRITERS, COPIES, WITHIN, IF_MATCH, IF_NONE_MATCH)
                        .responds(EntryDocument.class)
                        .writesEntries()
                        .problems(NOT_FOUND, KEY_OWNER, RESERVED, ProblemKind.INCOMPLETE, ProblemKind.JOINING));
    }

    private List<Route> proofRoutes() {
        return List.of(
                Route.get("/v1/proofs/{key}", this::proof)
                        .readsState()
                        .summary("Proves the value of a key, or its absence.")
                        .parameters(SCOPE, WRITERS, UNDER)
                        .responds(ProofDocument.class)
                        .problems(KEY_SIZE, NOT_FOUND),
                Route.get("/v1/convergence/{key}", this::convergence)
                        .readsState()
                        .summary("Estimates how far an entry has spread.")
                        .parameters(SCOPE, WRITERS, GatherParameters.GROUP)
                        .responds(ConvergenceDocument.class)
                        .problems(KEY_SIZE, NOT_FOUND, NOT_RUNNING));
    }

    private ApiResponse list(ApiRequest request) throws ApiException {
        int max = request.number(LIMIT);
        return ApiResponse.ok(entries.list(request.scope(), keys.prefixes(request), after(request), max));
    }

    private static byte @Nullable [] after(ApiRequest request) throws ApiException {
        String after = request.text(AFTER);
        try {
            return after == null ? null : HexFormat.of().parseHex(after);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("after must be the \"next\" value of the previous page");
        }
    }

    private ApiResponse proof(ApiRequest request) throws ApiException {
        return ApiResponse.ok(entries.proof(keys.forRead(request), request.scope(), under(request)));
    }

    /** Maps the {@code under} parameter to a root: this agent's state root, or the one that all groups share. */
    private static Scope under(ApiRequest request) throws ApiException {
        return request.choice(UNDER).equals("swarm") ? Scope.SWARM : Scope.GROUP;
    }

    private ApiResponse convergence(ApiRequest request) throws ApiException {
        boolean groupOnly = request.choice(GatherParameters.GROUP).equals("true");
        return ApiResponse.ok(entries.convergence(keys.forRead(request), request.scope(), groupOnly));
    }
}

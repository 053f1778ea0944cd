package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.Siblings;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldChangeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.FieldDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.MapDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.SetDocument;
import io.murmur.sidecar.feature.watch.Watches;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.host.node.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Handles the requests for sets, or for maps. A set is a map without values, so only their documents differ. */
record ElementRequests(MergingRequests requests, Watches watches, ValueKind kind) {
    /** The maximum number of concurrent values of a field in a response. */
    private static final int VALUES_MAX = 8;

    /** Large values and proofs shorten a page, because the response is built in memory. */
    private static final int PAGE_BYTES_MAX = 2 << 20;

    /** The approximate size of a proof's document without its entry. */
    private static final int PROOF_BYTES = 2_048;

    ApiResponse list(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        int max = request.number(Parameter.LIMIT);
        boolean proof = MergingRequests.wantsProof(request);
        String after = request.text(Parameter.AFTER);
        View view = requests.view(kind, name);
        Bytes from = after == null ? null : Bytes.utf8(after);
        List<List<Part>> found = view.parts().page(kind, name, from, max + 1);
        List<List<Part>> page = new ArrayList<>();
        Scan scan = new Scan();
        for (long bytes = 0; page.size() < Math.min(found.size(), max) && bytes < PAGE_BYTES_MAX; scan.step()) {
            page.add(shown(kind, Siblings.of(found.get(page.size()))));
            bytes += page.getLast().stream()
                    .mapToInt(part -> responseBytes(part, proof))
                    .sum();
        }
        String next = page.size() < found.size() ? page.getLast().getFirst().text() : null;
        int size = view.parts().size(kind, name);
        return ApiResponse.ok(
                kind == ValueKind.SET
                        ? new SetDocument(
                                name,
                                size,
                                Scan.of(page)
                                        .map(parts -> element(view, parts, proof))
                                        .toList(),
                                next)
                        : new MapDocument(
                                name,
                                size,
                                Scan.of(page)
                                        .map(parts -> field(view, parts, proof))
                                        .toList(),
                                next));
    }

    private static int responseBytes(Part part, boolean proof) {
        int length = part.entry().accountedLength();
        return proof ? PROOF_BYTES + 4 * length : length;
    }

    ApiResponse get(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        String element = MergingRequests.element(request);
        boolean proof = MergingRequests.wantsProof(request);
        View view = requests.view(kind, name);
        List<Part> parts = shown(kind, Siblings.of(view.parts(), kind, name, element));
        if (parts.isEmpty()) {
            throw MergingRequests.absent(kind, name);
        }
        return ApiResponse.ok(kind == ValueKind.SET ? element(view, parts, proof) : field(view, parts, proof));
    }

    ApiResponse put(ApiRequest request) throws ApiException {
        String element = MergingRequests.element(request);
        Bytes value = kind == ValueKind.SET ? Bytes.NONE : Bytes.of(request.body());
        return requests.apply(
                request,
                new ValueChange.Put(kind, MergingRequests.name(request), element, value),
                written -> change(kind, element, List.of(Objects.requireNonNull(Part.read(written)))));
    }

    ApiResponse remove(ApiRequest request) throws ApiException {
        String element = MergingRequests.element(request);
        return requests.apply(
                request,
                new ValueChange.Remove(kind, MergingRequests.name(request), element),
                _ -> change(kind, element, List.of()));
    }

    ApiResponse watch(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        requests.view(kind, name);
        return watches.stream(
                request,
                "change",
                MergingRequests.interest(kind, name),
                new ElementChanges(requests.node(), kind, name));
    }

    /** Returns the parts that a response shows, the winner first. */
    static List<Part> shown(ValueKind kind, Siblings siblings) {
        return siblings.current().stream()
                .limit(kind == ValueKind.SET ? 1 : VALUES_MAX)
                .toList();
    }

    /** Returns the document of a change after which an element has these parts. */
    static Object change(ValueKind kind, String element, List<Part> parts) {
        if (kind == ValueKind.SET) {
            return new ElementChangeDocument(parts.isEmpty() ? "remove" : "add", element);
        }
        return parts.isEmpty()
                ? new FieldChangeDocument("remove", element, null)
                : new FieldChangeDocument("put", element, FieldDocument.of(parts, null));
    }

    private static ElementDocument element(View view, List<Part> parts, boolean proof) {
        return ElementDocument.of(parts.getFirst(), proof ? MergingRequests.proofs(view, parts) : null);
    }

    private static FieldDocument field(View view, List<Part> parts, boolean proof) {
        return FieldDocument.of(parts, proof ? MergingRequests.proofs(view, parts) : null);
    }
}

package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.feature.merging.MergingDocuments.ExtremeDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.OfferDocument;
import io.murmur.sidecar.feature.watch.Watches;
import io.murmur.sidecar.host.node.View;
import java.util.List;
import java.util.Objects;

/** Handles the requests for maxima, or for minima. */
record ExtremeRequests(MergingRequests requests, Watches watches, ValueKind kind) {
    ApiResponse get(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        boolean proof = MergingRequests.wantsProof(request);
        View view = requests.view(kind, name);
        Part part = view.parts().extreme(kind, name);
        if (part == null) {
            throw new ApiException(Problem.notFound("there is no " + Encodings.lower(kind) + " named " + name));
        }
        return ApiResponse.ok(ExtremeDocument.of(part, proof ? MergingRequests.proofs(view, List.of(part)) : null));
    }

    ApiResponse offer(ApiRequest request) throws ApiException {
        return requests.apply(
                request,
                new ValueChange.Offer(kind, MergingRequests.name(request), number(request)),
                entry -> ExtremeDocument.of(Objects.requireNonNull(Part.read(entry)), null));
    }

    private static long number(ApiRequest request) throws ApiException {
        try {
            Long value = Json.readStrictly(request.body(), OfferDocument.class).value();
            if (value != null) {
                return value;
            }
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("invalid number: " + e.getMessage());
        }
        throw ApiException.badRequest("the body needs a value, as in {\"value\": 42}");
    }

    ApiResponse watch(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        requests.view(kind, name);
        return watches.latest("value", MergingRequests.interest(kind, name), () -> {
            Part part = requests.node().view().parts().extreme(kind, name);
            return part == null ? null : new LatestValueStream.Snapshot(ExtremeDocument.of(part, null), part.number());
        });
    }
}

package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementsDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ElementsWrittenDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.WantedElement;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes batches of a set's elements, or of a map's fields. */
record ElementBatches(MergingRequests requests, ValueKind kind) {
    private static final int ELEMENTS_MAX = 128;

    /** A batch is applied in a single turn of the agent's event loop. */
    private static final int BYTES_MAX = 1 << 20;

    Route route(String path) {
        return Route.post(path, this::write)
                .requestBody(ElementsDocument.class)
                .responds(ElementsWrittenDocument.class)
                .writesEntries()
                .problems(ProblemKind.WRONG_KIND, ProblemKind.ELEMENTS);
    }

    private ApiResponse write(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        if (request.body().length > BYTES_MAX) {
            throw new ApiException(ProblemKind.BODY_SIZE, "the limit for a batch is " + BYTES_MAX + " bytes");
        }
        List<Entry> written = requests.write(new ValueChange.PutAll(kind, name, read(name, request.body()))).stream()
                .filter(entry -> !entry.isTombstone())
                .toList();
        ApiResponse response = ApiResponse.ok(new ElementsWrittenDocument(written.size()));
        return written.isEmpty() ? response : response.wrote(written.getFirst());
    }

    @SuppressWarnings("ConstantValue") // Jackson may leave a required field null
    private List<ValueChange.Put> read(String name, byte[] body) throws ApiException {
        String where = "";
        try {
            List<WantedElement> wanted =
                    Json.readStrictly(body, ElementsDocument.class).elements();
            require(
                    wanted != null && !wanted.isEmpty() && wanted.size() <= ELEMENTS_MAX,
                    "elements must have 1 to " + ELEMENTS_MAX + " items");
            Map<String, ValueChange.Put> puts = new LinkedHashMap<>();
            for (WantedElement each : wanted) {
                where = "elements[" + puts.size() + "]: ";
                ValueChange.Put put = put(name, each);
                require(puts.putIfAbsent(put.element(), put) == null, "duplicate element");
            }
            return List.copyOf(puts.values());
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(where + e.getMessage());
        }
    }

    @SuppressWarnings("ConstantValue") // Jackson may leave a required field null
    private ValueChange.Put put(String name, WantedElement wanted) {
        require(
                wanted != null && wanted.element() != null && Part.isElement(wanted.element()),
                "an element or a field must have 1 to " + Part.ELEMENT_BYTES_MAX + " bytes of UTF-8");
        String text = wanted.value();
        String base64 = wanted.valueBase64();
        int values = (text == null ? 0 : 1) + (base64 == null ? 0 : 1);
        require(
                values == (kind == ValueKind.MAP ? 1 : 0),
                kind == ValueKind.MAP
                        ? "a field needs either value or valueBase64"
                        : "an element of a set has no value");
        Bytes value = base64 == null
                ? Bytes.utf8(Objects.requireNonNullElse(text, ""))
                : Bytes.of(Base64.getDecoder().decode(base64));
        return new ValueChange.Put(kind, name, wanted.element(), value);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}

package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.ValueWriter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.schema.MurmurAttributes.MergingKind;
import io.murmur.schema.MurmurAttributes.MergingOutcome;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.merging.MergingDocuments.ValueNamesDocument;
import io.murmur.sidecar.feature.watch.Interest;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** What the routes of all kinds share: names, the check of a name's kind, changes, and proofs. */
public record MergingRequests(Node node, Entries entries, FeatureSignals signals) {
    public static final Parameter PROOF =
            Parameter.flag("proof", "Whether to include each signed part, with its proof against the swarm root.");

    /** Returns the name in the path. Throws a 400 problem if it is invalid. */
    public static String name(ApiRequest request) throws ApiException {
        String name = Encodings.utf8OrNull(request.key());
        if (name == null || !PartKey.isName(name)) {
            throw ApiException.badRequest(
                    "a name must have 1 to " + PartKey.NAME_BYTES_MAX + " bytes of UTF-8, and no control characters");
        }
        return name;
    }

    /** Returns the element or field in the path. Throws a 400 problem if it is invalid. */
    static String element(ApiRequest request) throws ApiException {
        String element = Encodings.utf8OrNull(request.secondKey());
        if (element == null || !Part.isElement(element)) {
            throw ApiException.badRequest(
                    "an element or a field must have 1 to " + Part.ELEMENT_BYTES_MAX + " bytes of UTF-8");
        }
        return element;
    }

    /** Returns the current view. Throws a 409 problem if the name has another kind in it. */
    public View view(ValueKind kind, String name) throws ApiException {
        View view = node.view();
        ValueKind other = view.parts().otherKind(kind, name);
        if (other != null) {
            throw wrongKind(kind, name, other);
        }
        return view;
    }

    public static ApiException wrongKind(ValueKind wanted, String name, ValueKind actual) {
        return new ApiException(
                ProblemKind.WRONG_KIND,
                name + " is a " + Encodings.lower(actual) + ", not a " + Encodings.lower(wanted));
    }

    /** Returns the route that lists the names of a kind. */
    public Route namesRoute(String path, ValueKind kind) {
        return Route.get(path, request -> names(request, kind))
                .summary("Lists the names of the " + path.substring("/v1/".length()) + ", in order.")
                .parameters(Parameter.LIMIT, Parameter.AFTER)
                .responds(ValueNamesDocument.class);
    }

    private ApiResponse names(ApiRequest request, ValueKind kind) throws ApiException {
        int max = request.number(Parameter.LIMIT);
        List<String> names = node.view().parts().names(kind, request.text(Parameter.AFTER), max + 1);
        return ApiResponse.ok(
                names.size() > max
                        ? new ValueNamesDocument(names.subList(0, max), names.get(max - 1))
                        : new ValueNamesDocument(names, null));
    }

    /** Returns the changes that concern a watch of a value. */
    static Interest interest(ValueKind kind, String name) {
        return Interest.inKeys(Scope.SWARM, List.of(PartKey.of(kind, name, new byte[0])));
    }

    public static boolean wantsProof(ApiRequest request) throws ApiException {
        return request.choice(PROOF).equals("true");
    }

    /** Proves parts of a view against the swarm root, which is the same in all groups. */
    public static List<ProofDocument> proofs(View view, List<Part> parts) {
        return parts.stream()
                .map(part -> Entries.prove(view.state(), part.entry().keyBytes(), Scope.SWARM, Scope.SWARM))
                .toList();
    }

    /**
     * Applies a change, and waits for the requested copies.
     *
     * @param document describes the part that the change wrote or that made it unnecessary, or a removal's tombstone
     */
    ApiResponse apply(ApiRequest request, ValueChange change, Function<Entry, Object> document) throws ApiException {
        int copies = request.number(Parameter.COPIES);
        Duration within = request.duration(Parameter.WITHIN);
        List<Entry> written = write(change);
        try {
            for (Entry entry : written) {
                entries.awaitCopies(entry, copies, within);
            }
            return ApiResponse.ok(document.apply(written.getFirst())).wrote(written.getFirst());
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem()).wrote(written.getFirst());
        }
    }

    /** Returns the entries that a change wrote, which may be none only for a batch, or the deletion of a counter. */
    List<Entry> write(ValueChange change) throws ApiException {
        MergingOutcome result = MergingOutcome.REFUSED;
        try {
            AgentCalls.requireAdmitted(node);
            byte[] key = PartKey.of(change.kind(), change.name(), new byte[0]);
            List<ValueChange.Put> puts = switch (change) {
                case ValueChange.PutAll all -> all.puts();
                case ValueChange.Put put -> List.of(put);
                default -> List.of();
            };
            int bytes = puts.stream().mapToInt(put -> put.value().length()).sum();
            ChangeOutcome outcome = AgentCalls.awaitWrite(
                    node.write(
                            key,
                            Math.max(1, puts.size()),
                            bytes,
                            (agent, now) -> MergingValues.of(agent).apply(agent, now, change)),
                    bytes);
            List<Entry> written = entriesOf(change, outcome);
            result = MergingOutcome.APPLIED;
            return written;
        } finally {
            signals.merged(MergingKind.valueOf(change.kind().name()), result);
        }
    }

    private List<Entry> entriesOf(ValueChange change, ChangeOutcome outcome) throws ApiException {
        return switch (outcome) {
            case ChangeOutcome.Written(List<Entry> written) -> written;
            case ChangeOutcome.Unchanged(Part current) -> List.of(current.entry());
            case ChangeOutcome.Absent() when change instanceof ValueChange.DeleteCounter -> List.of();
            case ChangeOutcome.Absent() -> throw absent(change.kind(), change.name());
            case ChangeOutcome.WrongKind(ValueKind actual) -> throw wrongKind(change.kind(), change.name(), actual);
            case ChangeOutcome.TooManyElements() ->
                throw new ApiException(
                        ProblemKind.ELEMENTS, change.name() + " has reached the limit of " + ValueWriter.ELEMENTS_MAX);
            case ChangeOutcome.Rejected(WriteRejection reason) -> throw new ApiException(problemFor(reason));
        };
    }

    private Problem problemFor(WriteRejection reason) {
        int valueBytesMax = node.config().settings().limits().valueBytesMax() - Part.HEADER_BYTES_MAX;
        return switch (reason) {
            case VALUE_SIZE ->
                Problem.of(ProblemKind.VALUE_SIZE, "the limit is " + Math.max(0, valueBytesMax) + " bytes");
            case KEY_SIZE -> Problem.of(ProblemKind.KEY_SIZE, "limits.key is too low for this name and element");
            default -> AgentCalls.problemFor(node, reason);
        };
    }

    static ApiException absent(ValueKind kind, String name) {
        String element = kind == ValueKind.SET ? "element" : "field";
        return new ApiException(
                Problem.notFound("the " + Encodings.lower(kind) + " " + name + " has no such " + element));
    }
}

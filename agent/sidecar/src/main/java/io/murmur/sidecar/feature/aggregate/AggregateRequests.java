package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.FeatureSignals;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the routes of aggregates and of reports share. */
record AggregateRequests(Node node, Entries entries, FeatureSignals signals) {
    static final String PATH = "/v1/aggregates/{aggregate}";

    /** Returns the name in a request's path. */
    static String name(ApiRequest request) throws ApiException {
        String name = text(request.key(), "a name");
        return parse(() -> Readings.requireName(name));
    }

    /** Decodes strictly, because replacement characters would make different texts equal. */
    static String text(byte[] utf8, String what) throws ApiException {
        String text = new String(utf8, StandardCharsets.UTF_8);
        if (!Arrays.equals(utf8, text.getBytes(StandardCharsets.UTF_8))) {
            throw ApiException.badRequest(what + " must be UTF-8");
        }
        return text;
    }

    /** Turns a parser's {@link IllegalArgumentException} into a 400 problem. */
    static <T> T parse(Supplier<T> parser) throws ApiException {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    @Nullable
    Definition find(String name) {
        return Definition.find(node.view().state(), name, new Hasher());
    }

    /** Returns the definition that a request names. Throws a 404 problem if there is none. */
    Definition definition(ApiRequest request) throws ApiException {
        String name = name(request);
        Definition definition = find(name);
        if (definition == null) {
            throw new ApiException(
                    Problem.notFound("no aggregate is named " + name + "; create it with `murmur aggregate define`"));
        }
        return definition;
    }

    /** An operation that may be refused. */
    interface Operation<T> {
        T run() throws ApiException;
    }

    Route.Handler measured(AggregateOperation operation, Route.Handler handler) {
        return request -> measure(operation, () -> handler.handle(request), _ -> false);
    }

    /** Runs an operation, and records its duration and outcome. */
    <T> T measure(AggregateOperation kind, Operation<T> operation, Predicate<T> isPartial) throws ApiException {
        long startNanos = System.nanoTime();
        String error = "failed";
        try {
            T result = operation.run();
            error = isPartial.test(result) ? "partial" : "";
            return result;
        } catch (ApiException e) {
            error = e.problem().status() < 500 ? "refused" : "failed";
            throw e;
        } finally {
            signals.aggregated(kind, error, System.nanoTime() - startNanos);
        }
    }
}

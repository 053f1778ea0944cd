package io.murmur.sidecar.admin;

import static io.murmur.sidecar.http.ProblemKind.BUSY;
import static io.murmur.sidecar.http.ProblemKind.CONFIGURATION;
import static io.murmur.sidecar.http.ProblemKind.CUT;
import static io.murmur.sidecar.http.ProblemKind.KEY_FILE;
import static io.murmur.sidecar.http.ProblemKind.NOT_FOUND;

import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.admin.OperationDocuments.ReloadDocument;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.transport.Addresses;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the API does for operators. */
public record OperationRoutes(Node node, Operations operations, String version) implements Feature {
    /** A step of a change of keys. Returns the number of the key, or null if nothing changes. */
    @FunctionalInterface
    private interface Step {
        @Nullable
        Integer take() throws OperationException;
    }

    @Override
    public List<Route> routes() {
        Route version = Route.get("/v1/version", request -> showVersion())
                .does("Shows the agent that answers, and its version.")
                .tells(VersionDocument.class);
        return Stream.of(ofKeys(), List.of(version), new Health(node).routes(true))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void tick() {
        operations.keys().look();
    }

    private ApiResponse showVersion() {
        Member self = node.self();
        return ApiResponse.json(
                200,
                new VersionDocument(
                        version,
                        Documents.hex(self.id()),
                        self.name(),
                        Addresses.text(self.address()),
                        self.incarnation(),
                        node.writer().hex()));
    }

    private List<Route> ofKeys() {
        return List.of(
                Route.post("/v1/reload", request -> reload())
                        .needs(AccessRole.ADMIN)
                        .does("Has the agent read its configuration and its keys again.")
                        .tells(ReloadDocument.class)
                        .refuses(CONFIGURATION, CUT),
                Route.get("/v1/keys", request -> keys(() -> null))
                        .does("Lists the numbers of the keys that the agents have.")
                        .tells(KeysDocument.class),
                Route.post("/v1/keys", request -> keys(operations.keys()::add))
                        .needs(AccessRole.ADMIN)
                        .does("Makes a new key and gives it to all agents.")
                        .tells(KeysDocument.class)
                        .refuses(KEY_FILE, CUT, BUSY),
                Route.put("/v1/keys/{id}", request -> keys(request, operations.keys()::share))
                        .needs(AccessRole.ADMIN)
                        .does("Gives all agents a key that this one has in its file.")
                        .tells(KeysDocument.class)
                        .refuses(NOT_FOUND, CUT, BUSY),
                Route.put("/v1/keys/{id}/use", request -> keys(request, operations.keys()::use))
                        .needs(AccessRole.ADMIN)
                        .does("Has all agents seal with a key that all of them have.")
                        .tells(KeysDocument.class)
                        .refuses(NOT_FOUND, CUT, BUSY),
                Route.delete("/v1/keys/{id}", request -> keys(request, operations.keys()::remove))
                        .needs(AccessRole.ADMIN)
                        .does("Has all agents forget a key with which none of them seals.")
                        .tells(KeysDocument.class)
                        .refuses(NOT_FOUND, CUT, BUSY));
    }

    private ApiResponse reload() throws ApiException {
        try {
            return ApiResponse.json(200, ReloadDocument.of(operations.reload().now()));
        } catch (OperationException e) {
            throw refused(e);
        }
    }

    /** Something to do with the key of a number. */
    @FunctionalInterface
    private interface Change {
        void make(int number) throws OperationException;
    }

    private ApiResponse keys(ApiRequest request, Change change) throws ApiException {
        int number = number(new String(request.key(), StandardCharsets.UTF_8));
        return keys(() -> {
            change.make(number);
            return number;
        });
    }

    private ApiResponse keys(Step step) throws ApiException {
        try {
            Integer changed = step.take();
            return ApiResponse.json(
                    200, KeysDocument.of(changed, operations.keys().holders()));
        } catch (OperationException e) {
            throw refused(e);
        }
    }

    private static int number(String text) throws ApiException {
        if (text.length() != 4 || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new ApiException(
                    Problem.notFound("the number of a key has four hexadecimal digits, not \"" + text + "\""));
        }
        return HexFormat.fromHexDigits(text);
    }

    private static ApiException refused(OperationException why) {
        ProblemKind kind = switch (why.reason()) {
            case CONFIGURATION -> CONFIGURATION;
            case KEY_FILE -> KEY_FILE;
            case UNKNOWN_KEY -> NOT_FOUND;
            case BUSY -> BUSY;
            case CUT -> CUT;
        };
        return new ApiException(Problem.of(kind, String.valueOf(why.getMessage())));
    }
}

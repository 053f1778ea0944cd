package io.murmur.sidecar.feature.admin;

import static io.murmur.sidecar.api.http.ProblemKind.BUSY;
import static io.murmur.sidecar.api.http.ProblemKind.CONFIGURATION;
import static io.murmur.sidecar.api.http.ProblemKind.CUT;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_FILE;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.PERMIT;

import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.schema.MurmurAttributes.KeyringStep;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.AccessDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeyPermitDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.ReloadDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.telemetry.FeatureSignals;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The admin routes: reload, key rotation, version and health. */
public record AdminRoutes(Node node, Operations operations, String version, FeatureSignals signals) implements Feature {
    /** A key rotation step. Returns the number of the affected key. */
    @FunctionalInterface
    private interface Step {
        int run() throws OperationException;
    }

    @Override
    public List<Route> routes() {
        Route version = Route.get("/v1/version", request -> showVersion())
                .summary("Returns the agent's identity and version.")
                .responds(VersionDocument.class);
        Route access = Route.get(
                        "/v1/access",
                        request -> ApiResponse.ok(AccessDocument.of(
                                request.caller(), node.config().api().socket())))
                .summary("Returns the caller's role.")
                .responds(AccessDocument.class);
        return Stream.of(reloadAndKeyRoutes(), List.of(version, access), new HealthRoutes(node).routes(true))
                .flatMap(List::stream)
                .toList();
    }

    private ApiResponse showVersion() {
        Member self = node.self();
        return ApiResponse.ok(new VersionDocument(
                version,
                Encodings.hex(self.id()),
                self.name(),
                Addresses.text(self.address()),
                self.plainIncarnation(),
                node.writer().hex(),
                version,
                Encodings.hex(self.id()),
                self.name()));
    }

    private List<Route> reloadAndKeyRoutes() {
        return List.of(
                Route.post("/v1/reload", request -> reload())
                        .role(AccessRole.ADMIN)
                        .summary("Reloads the agent's configuration and keys.")
                        .responds(ReloadDocument.class)
                        .problems(CONFIGURATION, CUT),
                Route.get("/v1/keys", this::listKeys)
                        .summary("Lists each agent's key numbers, and counts the agents that have the same.")
                        .parameters(
                                GatherParameters.GROUP,
                                GatherParameters.WITHIN,
                                GatherParameters.LIMIT,
                                GatherParameters.AFTER)
                        .responds(KeysDocument.class)
                        .problems(BUSY),
                Route.post("/v1/keys", request -> keys(KeyringStep.ADD, operations.keys()::add))
                        .role(AccessRole.ADMIN)
                        .summary("Generates a key and distributes it to all agents.")
                        .responds(KeysDocument.class)
                        .problems(KEY_FILE, CUT, PERMIT, BUSY),
                Route.post("/v1/key-permits", this::permit)
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Lets this agent change the swarm's keys. The body is a file that `murmur ca permit` writes.")
                        .binaryRequestBody()
                        .responds(KeyPermitDocument.class)
                        .problems(PERMIT),
                Route.put("/v1/keys/{id}", request -> keys(KeyringStep.SHARE, request, operations.keys()::share))
                        .role(AccessRole.ADMIN)
                        .summary("Distributes a key from this agent's key file to all agents.")
                        .responds(KeysDocument.class)
                        .problems(NOT_FOUND, CUT, PERMIT, BUSY),
                Route.put("/v1/keys/{id}/use", request -> keys(KeyringStep.USE, request, operations.keys()::use))
                        .role(AccessRole.ADMIN)
                        .summary("Makes all agents encrypt with a key. Every agent must already have it.")
                        .responds(KeysDocument.class)
                        .problems(NOT_FOUND, CUT, PERMIT, BUSY),
                Route.delete("/v1/keys/{id}", request -> keys(KeyringStep.REMOVE, request, operations.keys()::remove))
                        .role(AccessRole.ADMIN)
                        .summary("Removes a key from all agents. No agent may still encrypt with it.")
                        .responds(KeysDocument.class)
                        .problems(NOT_FOUND, CUT, PERMIT, BUSY));
    }

    private ApiResponse reload() throws ApiException {
        try {
            return ApiResponse.ok(ReloadDocument.of(operations.reload().run()));
        } catch (OperationException e) {
            throw toApiException(e);
        }
    }

    private ApiResponse permit(ApiRequest request) throws ApiException {
        KeyPermit permit = request.bodyWrittenBy("murmur ca permit", SwarmFile.KEY_PERMIT::parse);
        try {
            operations.keys().permit(permit);
            return ApiResponse.ok(new KeyPermitDocument(permit.untilMillis()));

        } catch (OperationException e) {
            throw toApiException(e);
        }
    }

    /** A key rotation step that acts on an existing key. */
    @FunctionalInterface
    private interface Change {
        void apply(int number) throws OperationException;
    }

    private ApiResponse keys(KeyringStep kind, ApiRequest request, Change change) throws ApiException {
        int number = number(request.keyText());
        return keys(kind, () -> {
            change.apply(number);
            return number;
        });
    }

    private ApiResponse keys(KeyringStep kind, Step step) throws ApiException {
        long startNanos = System.nanoTime();
        try {
            int number = step.run();
            signals.keysChanged(kind, "", System.nanoTime() - startNanos);
            return document(number, GatherRequest.SWARM, 0, PagedQuery.LIMIT_MAX);
        } catch (OperationException e) {
            signals.keysChanged(kind, Encodings.lower(e.reason()), System.nanoTime() - startNanos);
            throw toApiException(e);
        }
    }

    private ApiResponse listKeys(ApiRequest request) throws ApiException {
        try {
            return document(
                    null,
                    GatherRequest.of(request),
                    GatherParameters.afterId(request),
                    request.number(GatherParameters.LIMIT));
        } catch (OperationException e) {
            throw toApiException(e);
        }
    }

    private ApiResponse document(@Nullable Integer changed, GatherRequest request, long after, int limit)
            throws OperationException {
        SwarmKeys swarm = operations.keys().swarm();
        return ApiResponse.ok(KeysDocument.of(changed, swarm.list(request, after, limit), swarm.tally(request)));
    }

    private static int number(String text) throws ApiException {
        if (text.length() != 4 || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new ApiException(Problem.notFound("a key number has four hexadecimal digits, not \"" + text + "\""));
        }
        return HexFormat.fromHexDigits(text);
    }

    private static ApiException toApiException(OperationException e) {
        ProblemKind kind = switch (e.reason()) {
            case CONFIGURATION -> CONFIGURATION;
            case KEY_FILE -> KEY_FILE;
            case UNKNOWN_KEY -> NOT_FOUND;
            case BUSY -> BUSY;
            case CUT -> CUT;
            case PERMIT -> PERMIT;
        };
        return new ApiException(kind, String.valueOf(e.getMessage()));
    }
}

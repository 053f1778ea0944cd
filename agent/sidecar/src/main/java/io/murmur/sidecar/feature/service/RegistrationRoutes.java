package io.murmur.sidecar.feature.service;

import static io.murmur.sidecar.api.http.ProblemKind.FILE;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.REACH;
import static io.murmur.sidecar.api.http.ProblemKind.SERVICES;

import io.murmur.config.HostPort;
import io.murmur.config.ServiceSpec;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.EncodingException;
import io.murmur.config.text.TextFile;
import io.murmur.protocol.agent.Outcome;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Parameter.Text;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.service.LocalServices.Origin;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.RegistrationDocument;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes that register this agent's services. */
public record RegistrationRoutes(Registrations registrations, Entries entries) implements Feature {
    private static final Parameter ID = new Parameter(
            "id", false, "The id of the instance, if it differs from the service's name.", Text.ANY, null);

    @Override
    public List<Route> routes() {
        return List.of(
                Route.put("/v1/services/{service}", this::register)
                        .summary(
                                "Registers or replaces a service at this agent. `Murmur-Replaced` has the address and port of a replaced instance, if they differ.")
                        .parameters(Applications.APPLICATION)
                        .requestBody(RegistrationDocument.class)
                        .responds(InstanceDocument.class)
                        .writesEntries()
                        .problems(REACH, FILE, SERVICES, ProblemKind.NO_APPLICATION),
                Route.delete("/v1/services/{service}", this::deregister)
                        .summary("Deregisters a service.")
                        .parameters(ID)
                        .responds(204, "", null)
                        .writesEntries()
                        .problems(NOT_FOUND, FILE),
                Route.post("/v1/services/{service}/beat", this::beat)
                        .summary("Sends a heartbeat for a service with a `ttl` check.")
                        .parameters(ID)
                        .responds(204, "", null)
                        .problems(NOT_FOUND));
    }

    private static String label(ApiRequest request) throws ApiException {
        String name = request.keyText();
        String id = request.text(ID);
        return id == null || id.equals(name) ? name : name + "/" + id;
    }

    private ApiResponse register(ApiRequest request) throws ApiException {
        ServiceSpec service = read(request);
        Instance before = find(service);
        String application = request.text(Applications.APPLICATION);
        entries.awaitWrite(registrations.change(application, service.label(), () -> {
            try {
                return registrations.register(service, application == null ? Origin.API : Origin.APPLICATION);
            } catch (RegistrationException e) {
                throw toApiException(e);
            }
        }));
        Instance instance = find(service);
        if (instance == null) {
            throw new ApiException(ProblemKind.NOT_RUNNING, "the service was deregistered concurrently");
        }
        ApiResponse response = ApiResponse.ok(InstanceDocument.of(instance));
        return before == null || place(before).equals(place(instance))
                ? response
                : response.withHeader("Murmur-Replaced", place(before));
    }

    private @Nullable Instance find(ServiceSpec service) {
        return registrations.localInstances().stream()
                .filter(each -> each.spec().label().equals(service.label()))
                .findFirst()
                .orElse(null);
    }

    private static String place(Instance instance) {
        return new HostPort(instance.spec().address(), instance.spec().port()).toString();
    }

    private static ServiceSpec read(ApiRequest request) throws ApiException {
        try {
            return ServiceSpec.read(request.keyText(), TextFile.decode(request.body()));
        } catch (EncodingException e) {
            throw ApiException.badRequest(e.about("the body"));
        } catch (ConfigException | IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private ApiResponse deregister(ApiRequest request) throws ApiException {
        String label = label(request);
        entries.awaitWrite(registrations.change(null, label, () -> {
            try {
                CompletableFuture<@Nullable Outcome> deletion = registrations.deregister(label);
                if (deletion == null) {
                    throw new ApiException(Problem.notFound("this agent has no service " + label));
                }
                return deletion;
            } catch (RegistrationException e) {
                throw toApiException(e);
            }
        }));
        return ApiResponse.noContent();
    }

    private ApiResponse beat(ApiRequest request) throws ApiException {
        if (!registrations.heartbeat(label(request))) {
            throw new ApiException(Problem.notFound("this agent has no service " + label(request) + " with a ttl"));
        }
        return ApiResponse.noContent();
    }

    /** Returns the problem that describes a rejection. */
    public static ApiException toApiException(RegistrationException e) {
        ProblemKind kind = switch (e.reason()) {
            case REACH -> REACH;
            case FILE -> FILE;
            case LIMIT -> SERVICES;
            case INVALID -> ProblemKind.BAD_REQUEST;
        };
        return new ApiException(kind, String.valueOf(e.getMessage()));
    }
}

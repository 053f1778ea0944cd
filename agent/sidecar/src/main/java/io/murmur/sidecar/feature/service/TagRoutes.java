package io.murmur.sidecar.feature.service;

import io.murmur.config.Tags;
import io.murmur.config.text.TextFile;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.service.ServiceDocuments.TagsDocument;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The routes for this agent's tags, and the parameters that select agents by zone and tag. */
public record TagRoutes(Registrations registrations, Entries entries) implements Feature {
    public static final Parameter ZONE =
            Parameter.query("zone", "Selects agents in this zone or its sub-zones, such as `eu-west/1a`.");
    public static final Parameter WHERE = new Parameter(
            "where",
            false,
            "Filters by tag: `role=worker` or `role!=worker`. A list equals each of its items. May be repeated.",
            Parameter.Text.ANY,
            null);

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/tags", request -> document())
                        .summary("Returns this agent's tags.")
                        .responds(TagsDocument.class),
                Route.put("/v1/tags/{tag}", request -> {
                            String name = text(request.key());
                            return change(request, name, tags -> tags.with(name, value(name, request)));
                        })
                        .summary(
                                "Sets a tag to the request body, until the agent restarts or a reload changes `agent.tags`. A list is comma-separated, or a JSON array.")
                        .parameters(Applications.APPLICATION)
                        .problems(ProblemKind.NO_APPLICATION)
                        .binaryRequestBody()
                        .responds(TagsDocument.class)
                        .writesEntries(),
                Route.delete("/v1/tags/{tag}", request -> {
                            String name = text(request.key());
                            return change(request, name, tags -> tags.without(name));
                        })
                        .summary("Removes a tag from this agent.")
                        .responds(TagsDocument.class)
                        .writesEntries());
    }

    /** Parses a request's tag conditions. */
    public static List<Where> where(ApiRequest request) throws ApiException {
        try {
            return request.all(WHERE).stream()
                    .flatMap(text -> Where.parseAll(text).stream())
                    .toList();
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the agents that a request selects. */
    public static Audience audience(ApiRequest request) throws ApiException {
        String zone = request.text(ZONE);
        if (zone != null && (zone.isEmpty() || !Zone.isValid(zone))) {
            throw ApiException.badRequest("zone must be labels between slashes, such as eu-west/1a");
        }
        var _ = where(request); // validates the conditions
        String where = String.join(",", request.all(WHERE));
        if (where.getBytes(StandardCharsets.UTF_8).length > Audience.WHERE_BYTES_MAX) {
            throw ApiException.badRequest(
                    "the tag conditions may total at most " + Audience.WHERE_BYTES_MAX + " bytes");
        }
        return new Audience(zone == null ? Zone.NONE : new Zone(zone), where);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** An array with one item is also a valid text, so only its content type makes it a list. */
    private static String value(String name, ApiRequest request) {
        String body = TextFile.withoutMark(text(request.body())).strip();
        boolean json = String.valueOf(request.header("Content-Type")).startsWith("application/json");
        if (!body.startsWith("[") || !(json || body.contains("\","))) {
            return body;
        }
        return Tags.list(
                name,
                Stream.of(Json.read(body, String[].class))
                        .map(item -> item == null ? "" : item)
                        .toList());
    }

    private ApiResponse change(ApiRequest request, String name, UnaryOperator<Tags> change) throws ApiException {
        try {
            entries.awaitWrite(registrations.updateTag(request.text(Applications.APPLICATION), name, change));
            return document();
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private ApiResponse document() {
        return ApiResponse.ok(new TagsDocument(registrations.localTags().values()));
    }
}

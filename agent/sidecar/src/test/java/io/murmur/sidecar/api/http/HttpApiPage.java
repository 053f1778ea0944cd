package io.murmur.sidecar.api.http;

import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.api.http.Route.Response;
import io.murmur.sidecar.trust.access.AccessRole;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates the tables of {@code docs/reference/http-api.md}. */
record HttpApiPage(List<Route> routes) {
    String requests() {
        return table(
                "| request | description | parameters | response | role |",
                routes.stream()
                        .map(route -> "| `%s %s` | %s | %s | %s | %s |"
                                .formatted(
                                        route.method(),
                                        route.path(),
                                        route.summary(),
                                        names(route.parameters().stream().map(Parameter::name)),
                                        responses(route),
                                        route.role() == AccessRole.ANONYMOUS
                                                ? ""
                                                : route.role().label())));
    }

    private static String responses(Route route) {
        return route.responses().stream()
                .filter(response -> response.status() == 200 || response.status() == 201)
                .map(HttpApiPage::body)
                .collect(Collectors.joining(" or "));
    }

    private static String body(Response response) {
        Class<?> document = response.document();
        return document != null
                ? (response.list() ? "list of " : "") + Schemas.name(document)
                : response.type().equals("text/event-stream") ? "[events](#events)" : "the value";
    }

    String parameters() {
        return table(
                "| parameter | description | values | default |",
                routes.stream()
                        .flatMap(route -> route.parameters().stream())
                        .distinct()
                        .map(parameter -> "| `%s`%s | %s | %s | %s |"
                                .formatted(
                                        parameter.name(),
                                        parameter.header() ? " (header)" : "",
                                        parameter.description(),
                                        parameter.values() instanceof Parameter.Text ? "" : parameter.values(),
                                        parameter.defaultValue() == null ? "" : "`" + parameter.defaultValue() + "`")));
    }

    String events() {
        List<String> rows = new ArrayList<>();
        for (Route route : routes) {
            for (Event event : route.events()) {
                Class<?> document = event.document();
                rows.add("| `%s` | `%s` | %s | %s |"
                        .formatted(
                                route.path(),
                                event.name(),
                                event.description(),
                                document == null ? "`{}`" : Schemas.name(document)));
            }
        }
        return table("| watch | event | description | data |", rows.stream());
    }

    String problems() {
        return table(
                "| status | kind | effect | retry | cause |",
                Arrays.stream(ProblemKind.values())
                        .map(kind -> "| %d | `%s` | %s | %s | %s |"
                                .formatted(
                                        kind.status,
                                        kind.label(),
                                        kind.effect().name().toLowerCase(Locale.ROOT),
                                        kind.isRetried() ? "yes" : "no",
                                        kind.cause)));
    }

    String documents() {
        Set<Class<?>> all = new TreeSet<>(Comparator.comparing(Schemas::name));
        all.add(Problem.class);
        for (Route route : routes) {
            if (route.requestBody() != null && route.requestBody() != byte[].class) {
                collect(route.requestBody(), all);
            }
            Stream.concat(
                            route.responses().stream().map(Response::document),
                            route.events().stream().map(Event::document))
                    .filter(Objects::nonNull)
                    .forEach(document -> collect(document, all));
        }
        return table(
                "| document | fields |",
                all.stream()
                        .map(document -> "| %s | %s |"
                                .formatted(
                                        Schemas.name(document),
                                        Arrays.stream(document.getRecordComponents())
                                                .map(HttpApiPage::field)
                                                .collect(Collectors.joining(", ")))));
    }

    /** Collects a document and all documents nested in it. */
    private static void collect(Class<?> document, Collection<Class<?>> all) {
        if (all.add(document)) {
            for (RecordComponent field : document.getRecordComponents()) {
                Class<?> nested = nested(field);
                if (nested != null) {
                    collect(nested, all);
                }
            }
        }
    }

    /** Returns the document type of a field or of its elements, or null if it is not a document. */
    private static @Nullable Class<?> nested(RecordComponent field) {
        Object type = field.getGenericType() instanceof ParameterizedType list
                ? list.getActualTypeArguments()[0]
                : field.getType();
        return type instanceof Class<?> found && found.isRecord() ? found : null;
    }

    private static String field(RecordComponent field) {
        Class<?> nested = nested(field);
        String kind = nested == null
                ? ""
                : " (" + (field.getType() == List.class ? "list of " : "") + Schemas.name(nested) + ")";
        return "`" + field.getName() + (Schemas.isRequired(field) ? "" : "?") + "`" + kind;
    }

    private static String names(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String table(String head, Stream<String> rows) {
        String line = head.replaceAll("[^|]+", "---");
        return head + "\n" + line + "\n" + rows.map(row -> row + "\n").collect(Collectors.joining());
    }
}

package io.murmur.sidecar.http;

import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.http.Route.Event;
import io.murmur.sidecar.http.Route.Told;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables of {@code docs/reference/http-api.md}.
 *
 * @param routes what the API does
 */
record HttpApiPage(List<Route> routes) {
    String requests() {
        return table(
                "| request | what it does | parameters | answer | role |",
                routes.stream()
                        .map(route -> "| `%s %s` | %s | %s | %s | %s |"
                                .formatted(
                                        route.method(),
                                        route.path(),
                                        route.does(),
                                        names(route.parameters().stream().map(Parameter::name)),
                                        answers(route),
                                        route.role() == AccessRole.ANYBODY
                                                ? ""
                                                : route.role().word())));
    }

    private static String answers(Route route) {
        return route.told().stream()
                .filter(told -> told.status() == 200 || told.status() == 201)
                .map(HttpApiPage::answer)
                .collect(Collectors.joining(" or "));
    }

    private static String answer(Told told) {
        Class<?> document = told.document();
        return document != null
                ? (told.list() ? "list of " : "") + Schemas.name(document)
                : told.type().equals("text/event-stream") ? "[events](#events)" : "the value";
    }

    String parameters() {
        return table(
                "| parameter | what it means | values | default |",
                routes.stream()
                        .flatMap(route -> route.parameters().stream())
                        .distinct()
                        .map(parameter -> "| `%s`%s | %s | %s | %s |"
                                .formatted(
                                        parameter.name(),
                                        parameter.header() ? " (header)" : "",
                                        parameter.words(),
                                        parameter.values() instanceof Parameter.Text ? "" : parameter.values(),
                                        parameter.standard() == null ? "" : "`" + parameter.standard() + "`")));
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
                                event.words(),
                                document == null ? "`{}`" : Schemas.name(document)));
            }
        }
        return table("| watch | event | what it says | data |", rows.stream());
    }

    String problems() {
        return table(
                "| status | kind | when |",
                Arrays.stream(ProblemKind.values())
                        .map(kind -> "| %d | `%s` | %s |".formatted(kind.status, kind.word(), kind.when)));
    }

    String documents() {
        Set<Class<?>> all = new TreeSet<>(Comparator.comparing(Schemas::name));
        all.add(Problem.class);
        for (Route route : routes) {
            if (route.reads() != null && route.reads() != byte[].class) {
                collect(route.reads(), all);
            }
            Stream.concat(
                            route.told().stream().map(Told::document),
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

    /** A document with all that are inside it. */
    private static void collect(Class<?> document, Collection<Class<?>> all) {
        if (all.add(document)) {
            for (RecordComponent field : document.getRecordComponents()) {
                Class<?> inside = inside(field);
                if (inside != null) {
                    collect(inside, all);
                }
            }
        }
    }

    /** The document that a field is, or is a list of; null if it is something else. */
    private static @Nullable Class<?> inside(RecordComponent field) {
        Object type = field.getGenericType() instanceof ParameterizedType list
                ? list.getActualTypeArguments()[0]
                : field.getType();
        return type instanceof Class<?> found && found.isRecord() ? found : null;
    }

    private static String field(RecordComponent field) {
        Class<?> inside = inside(field);
        String kind = inside == null
                ? ""
                : " (" + (field.getType() == List.class ? "list of " : "") + Schemas.name(inside) + ")";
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

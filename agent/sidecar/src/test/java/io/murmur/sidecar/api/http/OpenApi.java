package io.murmur.sidecar.api.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator.Feature;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.api.http.Parameter.Choice;
import io.murmur.sidecar.api.http.Parameter.Range;
import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.api.http.Route.Response;
import io.murmur.sidecar.trust.access.AccessRole;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates {@code docs/openapi.yaml}, in OpenAPI 3.1, from the routes. */
final class OpenApi {
    private static final String ABOUT = """
            The API that applications and the command line use to talk to an agent. Every `GET` also supports `HEAD`. \
            Unknown parameters are rejected. Later releases may add fields to responses.""";
    private static final String TOKEN = "token";
    private static final String TOKENS = """
            Required if the agent has `api.tokens`. Each operation lists the minimum role: `read`, `write` or `admin`.""";
    private static final Map<String, Object> BINARY =
            Map.of("schema", Ordered.map("type", "string", "format", "binary"));
    private static final String PROBLEM = "#/components/responses/Problem";

    private final Schemas schemas = new Schemas();
    private final Map<String, Object> paths = Ordered.map();

    private OpenApi(List<Route> routes) {
        for (Route route : routes) {
            @SuppressWarnings("unchecked") // all values are maps
            Map<String, Object> path = (Map<String, Object>) paths.computeIfAbsent(route.path(), _ -> Ordered.map());
            path.put(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
    }

    static String text(List<Route> routes) {
        try {
            return "# " + Page.origin("the routes in agent/sidecar") + "\n"
                    + yaml().writeValueAsString(new OpenApi(routes).document());
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private static ObjectMapper yaml() {
        return new ObjectMapper(YAMLFactory.builder()
                .disable(Feature.WRITE_DOC_START_MARKER, Feature.SPLIT_LINES)
                .enable(
                        Feature.MINIMIZE_QUOTES,
                        Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS,
                        Feature.INDENT_ARRAYS_WITH_INDICATOR)
                .stringQuotingChecker(new StringQuotingChecker.Default() {
                    @Override
                    public boolean needToQuoteName(String name) {
                        return super.needToQuoteName(name)
                                || name.matches("\\d+"); // OpenAPI requires status codes to be strings
                    }
                })
                .build());
    }

    private Map<String, Object> document() {
        Map<String, Object> problem = Ordered.map(
                "description",
                "The request failed.",
                "content",
                Map.of("application/problem+json", Map.of("schema", schemas.reference(Problem.class))));
        return Ordered.map(
                "openapi",
                "3.1.0",
                "info",
                Ordered.map(
                        "title",
                        "Murmur",
                        "description",
                        ABOUT,
                        "version",
                        "1",
                        "license",
                        Ordered.map("name", "Apache License 2.0", "identifier", "Apache-2.0")),
                "servers",
                List.of(Ordered.map("url", "http://127.0.0.1:7947", "description", "The default of `api.bind`.")),
                "paths",
                paths,
                "components",
                Ordered.map(
                        "responses",
                        Map.of("Problem", problem),
                        "schemas",
                        schemas.all(),
                        "securitySchemes",
                        Map.of(TOKEN, Ordered.map("type", "http", "scheme", "bearer", "description", TOKENS))));
    }

    private Map<String, Object> operation(Route route) {
        Map<String, Object> operation = Ordered.map("operationId", id(route), "summary", route.summary());
        List<Object> parameters = new ArrayList<>();
        for (String part : route.path().split("/", -1)) {
            if (part.startsWith("{")) {
                parameters.add(pathParameter(route, part.substring(1, part.length() - 1)));
            }
        }
        // A parameter name can mean different things on different routes, so none is shared.
        route.parameters().forEach(parameter -> parameters.add(described(parameter)));
        if (!parameters.isEmpty()) {
            operation.put("parameters", parameters);
        }
        Class<?> body = route.requestBody();
        if (body != null) {
            Map<String, Object> content = body == byte[].class
                    ? Map.of("application/octet-stream", BINARY)
                    : Map.of("application/json", Map.of("schema", schemas.reference(body)));
            operation.put("requestBody", Ordered.map("required", true, "content", content));
        }
        operation.put(
                "security",
                route.role() == AccessRole.ANONYMOUS
                        ? List.of()
                        : List.of(
                                Map.of(TOKEN, List.of(route.role().label())),
                                Map.of())); // the empty requirement: an agent without tokens
        operation.put("responses", responses(route));
        return operation;
    }

    /** Such as {@code getEntriesByKey}. */
    private static String id(Route route) {
        StringBuilder id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        for (String part : route.path().substring("/v1/".length()).split("/", -1)) {
            String word = part.replaceAll("[{}]", "");
            id.append(part.equals(word) ? "" : "By")
                    .append(Character.toUpperCase(word.charAt(0)))
                    .append(word.substring(1));
        }
        return id.toString();
    }

    private static Map<String, Object> pathParameter(Route route, String name) {
        return Ordered.map(
                "name",
                name,
                "in",
                "path",
                "required",
                true,
                "description",
                pathDescription(route, name),
                "schema",
                Map.of("type", "string"));
    }

    private static String pathDescription(Route route, String name) {
        String path = route.path().substring("/v1/".length(), route.path().indexOf('}') + 1);
        return switch (path) {
            case "events/{name}" -> "The name of the event.";
            case "queries/{name}" -> "The name of the query.";
            case "query-responses/{id}" -> "The `id` of the query, from its event.";
            case "call-responses/{id}" -> "The `id` of the call, from its event.";
            case "workers/{id}" -> "The `id` of the worker, from the event `ready`.";
            case "members/{id}", "member-keys/{id}" -> "The id of the member, as listed by `GET /v1/members`.";
            case "tree/{id}" -> "The id of a group of any level, or `top`.";
            case "groups/{id}" -> "The id of the lost group, as listed by `GET /v1/swarm`.";
            case "join-tokens/{id}" -> "The id of the join token, as listed by `GET /v1/join-tokens`.";
            case "keys/{id}" -> "The id of the swarm key, as listed by `GET /v1/keys`.";
            default ->
                switch ("{" + name + "}") {
                    case "{key}" -> "The key. A `/` in it may be literal or encoded as `%2F`.";
                    case "{counter}" -> "The name of the counter. A `/` in it may be literal or encoded as `%2F`.";
                    case "{question}" -> "The id of the question, or a unique prefix of it.";
                    case "{service}" -> "The name of the service.";
                    case "{session}" -> "The id of the session.";
                    case "{restore}" -> "The id of the restore.";
                    case "{lock}" -> "The name of the lock.";
                    case "{set}", "{map}", "{maximum}", "{minimum}" ->
                        "The name of the " + name + ". Encode a `/` in it as `%2F`.";
                    case "{element}", "{field}" -> "The " + name + ". A `/` in it may be literal or encoded as `%2F`.";
                    case "{aggregate}" ->
                        "The name of the aggregate or value: up to 48 bytes, with a `/` encoded as `%2F`.";
                    case "{trace}" -> "The id of the trace: 32 hexadecimal digits.";
                    case "{team}" -> "The name of the team.";
                    case "{job}" -> "The name of the job, or `TEAM/JOB`.";
                    case "{tag}" -> "The name of the tag.";
                    case "{voter}" -> "The name or id of the voter.";
                    default -> throw new AssertionError("describe the parameter of " + route.path() + " here");
                };
        };
    }

    private static Map<String, Object> described(Parameter parameter) {
        Map<String, Object> schema = switch (parameter.values()) {
            case Choice(List<String> options) -> Ordered.map("type", "string", "enum", options);
            case Range(int min, int max) -> Ordered.map("type", "integer", "minimum", min, "maximum", max);
            // Typed clients pass a number as an integer or as a string.
            case Parameter.RangeOrWord(Range(int min, int max), String word) ->
                Ordered.map(
                        "anyOf",
                        List.of(
                                Ordered.map("type", "integer", "minimum", min, "maximum", max),
                                Ordered.map("type", "string", "pattern", "^([0-9]+|" + word + ")$")));
            case Parameter.Text _, Parameter.DurationRange _ -> Ordered.map("type", "string");
        };
        String defaultValue = parameter.defaultValue();
        if (defaultValue != null) {
            schema.put(
                    "default",
                    parameter.values() instanceof Range || parameter.values() instanceof Parameter.RangeOrWord
                            ? (Object) Integer.valueOf(defaultValue)
                            : defaultValue);
        }
        return Ordered.map(
                "name",
                parameter.name(),
                "in",
                parameter.header() ? "header" : "query",
                "required",
                parameter.values() == Parameter.Text.REQUIRED,
                "description",
                parameter.description(),
                "schema",
                schema);
    }

    // --- responses -------------------------------------------------------------------------------------------------

    private Map<String, Object> responses(Route route) {
        Map<String, Object> responses = new TreeMap<>();
        for (Response declared : route.responses()) {
            responses.put(String.valueOf(declared.status()), response(route, declared.status()));
        }
        Map<Integer, List<ProblemKind>> problems = route.problems().stream()
                .collect(Collectors.groupingBy(kind -> kind.status, TreeMap::new, Collectors.toList()));
        problems.forEach((status, kinds) -> responses.put(String.valueOf(status), problemResponse(kinds)));
        responses.put("default", Map.of("$ref", PROBLEM));
        return responses;
    }

    private Map<String, Object> response(Route route, int status) {
        Map<String, Object> contents = Ordered.map();
        for (Response declared : route.responses()) {
            if (declared.status() == status && !declared.type().isEmpty()) {
                contents.put(declared.type(), content(route, declared));
            }
        }
        Map<String, Object> response =
                Ordered.map("description", HttpResponseStatus.valueOf(status).reasonPhrase());
        if (!contents.isEmpty()) {
            response.put("content", contents);
        }
        return response;
    }

    private Map<String, Object> content(Route route, Response declared) {
        Class<?> document = declared.document();
        if (document != null) {
            Map<String, Object> one = schemas.reference(document);
            return Map.of("schema", declared.list() ? Ordered.map("type", "array", "items", one) : one);
        }
        if (declared.type().equals("application/json")) { // a format that others define
            return Map.of("schema", Map.of("type", "object"));
        }
        return route.events().isEmpty()
                ? BINARY
                : Ordered.map(
                        "schema",
                        Map.of("type", "string"),
                        "x-events",
                        route.events().stream().map(this::event).toList());
    }

    private Map<String, Object> event(Event event) {
        Map<String, Object> described = Ordered.map("event", event.name(), "description", event.description());
        Class<?> document = event.document();
        if (document != null) {
            described.put("data", schemas.reference(document));
        }
        return described;
    }

    private static Map<String, Object> problemResponse(List<ProblemKind> kinds) {
        String description = kinds.stream()
                .map(kind -> "`" + kind.label() + "`: " + kind.title + ".")
                .collect(Collectors.joining(" "));
        return Ordered.map("$ref", PROBLEM, "description", description);
    }
}

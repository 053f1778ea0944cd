package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Checks responses against {@code docs/openapi.yaml}. {@link Requests} applies it to every response, and undocumented
 * fields fail.
 */
public final class Contract {
    private static final JsonNode DOCUMENT = read();
    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDialect(Dialects.getOpenApi31());
    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();

    /** The paths with variables. The longest comes first, because a variable also matches slashes. */
    private static final List<Template> TEMPLATES = DOCUMENT.get("paths").properties().stream()
            .filter(path -> path.getKey().contains("{"))
            .sorted(Comparator.comparingInt(path -> -path.getKey().length()))
            .map(path -> new Template(Pattern.compile(path.getKey().replaceAll("\\{\\w+}", ".*")), path.getValue()))
            .toList();

    private record Template(Pattern pattern, JsonNode path) {}

    private Contract() {}

    private static JsonNode read() {
        try {
            JsonNode document = new YAMLMapper()
                    .readTree(Page.root().resolve("docs/openapi.yaml").toFile());
            document.at("/components/schemas")
                    .forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
            return document;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns all documented operations, each as a method and a path. */
    public static List<String> requests() {
        return DOCUMENT.get("paths").properties().stream()
                .flatMap(path -> path.getValue().properties().stream()
                        .map(operation -> operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey()))
                .toList();
    }

    /** Returns the names of an operation's query parameters. */
    static List<String> queryParameters(String method, String path) {
        return DOCUMENT.path("paths")
                .path(path)
                .path(method.toLowerCase(Locale.ROOT))
                .path("parameters")
                .valueStream()
                .filter(parameter -> parameter.path("in").asText().equals("query"))
                .map(parameter -> parameter.path("name").asText())
                .toList();
    }

    /** Fails if a response does not match its description. */
    static void check(HttpRequest request, HttpResponse<String> response) {
        String what = request.method() + " " + request.uri().getRawPath() + ": " + response.statusCode();
        JsonNode responses = path(request.uri().getRawPath())
                .path(request.method().toLowerCase(Locale.ROOT))
                .path("responses");
        JsonNode described = responses.path(String.valueOf(response.statusCode()));
        if (described.isMissingNode() || described.has("$ref")) {
            described = DOCUMENT.at("/components/responses/Problem");
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (type.isEmpty()) {
            assertFalse(described.has("content"), what + " has no body");
            return;
        }
        JsonNode content = described.path("content").path(type);
        assertFalse(content.isMissingNode(), what + " is not described as " + type);
        if (type.endsWith("json")) {
            check(what, content.get("schema"), response.body());
        }
    }

    /** Fails if an event does not match its description. */
    static void check(HttpRequest request, Events.Event event) {
        String what = request.uri().getPath() + " sent " + event.name();
        JsonNode described =
                path(request.uri().getRawPath()).at("/get/responses/200/content/text~1event-stream/x-events");
        for (JsonNode one : described) {
            if (one.get("event").asText().equals(event.name())) {
                if (one.has("data")) {
                    check(what, one.get("data"), event.data());
                } else {
                    assertEquals("{}", event.data(), what);
                }
                return;
            }
        }
        throw new AssertionError(what + ", which is not described");
    }

    /** Returns the documented path that matches a request path, or a missing node. */
    private static JsonNode path(String requested) {
        JsonNode paths = DOCUMENT.get("paths");
        if (paths.has(requested)) {
            return paths.get(requested);
        }
        return TEMPLATES.stream()
                .filter(template -> template.pattern().matcher(requested).matches())
                .findFirst()
                .map(Template::path)
                .orElse(DOCUMENT.path("nowhere"));
    }

    private static void check(String what, JsonNode reference, String body) {
        Schema schema = SCHEMAS.computeIfAbsent(reference.toString(), _ -> schema(reference));
        assertEquals(List.of(), schema.validate(body, InputFormat.JSON), () -> what + "\n" + body);
    }

    private static Schema schema(JsonNode reference) {
        ObjectNode schema = reference.deepCopy();
        copyReferenced(reference, schema.putObject("components").putObject("schemas"));
        return REGISTRY.getSchema(schema.toString(), InputFormat.JSON);
    }

    /** Copies only the components that a schema uses: the validator would parse all of them again for each schema. */
    private static void copyReferenced(JsonNode schema, ObjectNode components) {
        for (String reference : schema.findValuesAsText("$ref")) {
            String name = reference.substring(reference.lastIndexOf('/') + 1);
            JsonNode component = DOCUMENT.requiredAt(reference.substring(1));
            if (components.putIfAbsent(name, component) == null) {
                copyReferenced(component, components);
            }
        }
    }
}

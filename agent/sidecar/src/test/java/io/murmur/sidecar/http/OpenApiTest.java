package io.murmur.sidecar.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Other people's programs can read {@code docs/openapi.yaml}: it satisfies the schemas that the OpenAPI Initiative publishes, and
 * its references lead somewhere. The folder {@code openapi} of the tests' resources holds these schemas as published, under the
 * Apache License 2.0.
 */
class OpenApiTest {
    private static final String PUBLISHED = "https://spec.openapis.org/oas/";
    private static final Schema OPEN_API = SchemaRegistry.withDefaultDialect(
                    SpecificationVersion.DRAFT_2020_12,
                    builder -> builder.schemaIdResolvers(
                            resolvers -> resolvers.mapPrefix(PUBLISHED, "classpath:openapi/")))
            .getSchema(SchemaLocation.of(PUBLISHED + "3.1/schema-base/2025-09-15"));

    private static String page() throws IOException {
        return Files.readString(Page.root().resolve("docs/openapi.yaml"));
    }

    private static List<String> faults(String yaml) throws IOException {
        List<String> faults = new ArrayList<>();
        for (Error error : OPEN_API.validate(yaml, InputFormat.YAML)) {
            faults.add(error.toString());
        }
        JsonNode document = new YAMLMapper().readTree(yaml);
        for (String reference : document.findValuesAsText("$ref")) {
            if (document.at(reference.substring(1)).isMissingNode()) {
                faults.add("there is no " + reference);
            }
        }
        Set<String> ids = new HashSet<>();
        for (String id : document.findValuesAsText("operationId")) {
            if (!ids.add(id)) {
                faults.add("two operations are called " + id);
            }
        }
        document.get("paths")
                .forEachEntry((path, operations) ->
                        operations.forEachEntry((method, operation) -> generatorFaults(path, operation)
                                .forEach(fault -> faults.add(method + " " + path + ": " + fault))));
        return faults;
    }

    /** What the schemas allow, but makes client generators skip an operation or get it wrong. */
    private static List<String> generatorFaults(String path, JsonNode operation) {
        List<String> faults = new ArrayList<>();
        List<String> declared = operation
                .path("parameters")
                .valueStream()
                .filter(parameter -> parameter.path("in").asText().equals("path"))
                .map(parameter -> "{" + parameter.path("name").asText() + "}")
                .toList();
        if (!declared.equals(Stream.of(path.split("/", -1))
                .filter(part -> part.startsWith("{"))
                .toList())) {
            faults.add("has the path parameters " + declared);
        }
        List<String> names = operation.path("parameters").findValuesAsText("name");
        if (Set.copyOf(names).size() < names.size()) {
            faults.add("has two parameters of one name");
        }
        if (operation.findValues("content").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(body -> !body.has("schema"))) {
            faults.add("has a body without a schema");
        }
        if (operation.path("summary").asText().matches(".*[Tt]he body.*") && !operation.has("requestBody")) {
            faults.add("mentions a body, but declares none");
        }
        JsonNode security = operation.path("security");
        if (!security.isEmpty() && security.valueStream().noneMatch(JsonNode::isEmpty)) {
            faults.add("always requires a token");
        }
        return faults;
    }

    @Test
    void theDescriptionForProgramsIsValid() throws IOException {
        assertEquals(List.of(), faults(page()));
    }

    @ParameterizedTest
    @CsvSource({
        "summary: Lists, sumary: Lists",
        "in: query, in: qery",
        "type: string, type: text",
        "schemas/Entries\", schemas/Nothing\"",
        "operationId: getCountByKey, operationId: getCount",
        "name: lock\\b, name: lok",
        "'requestBody(?=:\\s+required: true\\s+content:\\s+application/octet)', x-body",
        "'octet-stream:\\s+schema:', 'octet-stream:\n              x-schema:'",
        "- \\{}, '- {token: []}'",
    })
    void faultsAreFound(String right, String wrong) throws IOException {
        String page = page();
        String broken = page.replaceFirst(right, wrong);
        assertNotEquals(page, broken);
        assertNotEquals(List.of(), faults(broken));
    }
}

package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceConfigTest {
    private static Config read(String text, Map<String, String> environment) throws ConfigException {
        return ConfigReader.read("test.yaml", text, environment);
    }

    private static String problem(String text, Map<String, String> environment) {
        return String.valueOf(assertThrows(ConfigException.class, () -> read(text, environment))
                .getMessage());
    }

    @Test
    void aHandlerOfCallsHasAValidServiceAndNoTimeoutOfItsOwnByDefault() throws ConfigException {
        Config config = read(
                "events: {handlers: [{on: call, name: a, run: x}, {on: call, name: a, run: x, within: 30s}, {run: x}]}",
                Map.of());
        assertEquals(
                List.of("1h", "30s", "30s"),
                config.events().handlers().stream()
                        .map(handler -> handler.within().toString())
                        .toList());
        Map.of(
                        "on: call", "needs the name",
                        "on: call, name: Upper", "lower-case",
                        "on: call, name: a, concurrency: 0", "1 to 1024",
                        "on: event, concurrency: 2", "only to on: call",
                        "on: event, tags: {a: b}", "only to on: call")
                .forEach((keys, says) -> assertTrue(
                        problem("events: {handlers: [{run: x, " + keys + "}]}", Map.of())
                                .contains(says),
                        keys));
    }

    @Test
    void aBodyMayBeAnyJson() throws ConfigException {
        ServiceSpec web = ServiceSpec.read("web", "{\n\t\"port\": 80.0,\n\t\"tags\": {\"path\": \"a\\/b\"}\n}");
        assertEquals(80, web.port());
        assertEquals(Map.of("path", "a/b"), web.tags().values());
        String cutOff =
                String.valueOf(assertThrows(ConfigException.class, () -> ServiceSpec.read("web", "{\"port\": 80"))
                        .getMessage());
        assertTrue(cutOff.startsWith("the body:1:12: not JSON: "), cutOff);
    }

    @Test
    void tagsAreReadFromAFileAndFromAVariable() throws ConfigException {
        Tags tags = new Tags(Map.of("role", "worker", "rack", "r7"));
        assertEquals(
                tags,
                read("agent: {tags: {role: worker, rack: r7}}", Map.of())
                        .agent()
                        .tags());
        assertEquals(
                tags,
                read("", Map.of("MURMUR_AGENT_TAGS", "role=worker, rack=r7"))
                        .agent()
                        .tags());
        assertEquals("rack=r7,role=worker", tags.toString());
    }

    @Test
    void aListSurvivesItsTextButNoOptionExtendsAnother() throws ConfigException {
        Tags tags = read("agent: {tags: {skills: [search, code], zone: a}}", Map.of())
                .agent()
                .tags();

        assertEquals(Map.of("skills", "search,code", "zone", "a"), tags.values());
        assertEquals(tags, Tags.parse(tags.toString()));
        assertEquals(tags, Tags.parse(Tags.join(List.of("skills=search, code", "zone=a"))));
        assertThrows(IllegalArgumentException.class, () -> Tags.parse(Tags.join(List.of("role=db", "primary"))));
        assertTrue(problem("agent: {tags: {skills: ['a,b', c]}}", Map.of()).contains("an item of the list skills"));
    }

    @Test
    void rejectsOversizedOrMalformedTags() {
        assertTrue(problem("agent: {tags: {note: " + "x".repeat(1_100) + "}}", Map.of())
                .contains("1024 bytes"));
        assertTrue(problem("agent: {tags: {'a b': c}}", Map.of()).contains("name of a tag"));
        assertTrue(problem("", Map.of("MURMUR_AGENT_TAGS", "worker")).contains("tags such as role=worker"));
    }

    @Test
    void aServiceIsReadWithItsCheck() throws ConfigException {
        ServiceSpec service = read("""
                services:
                  register:
                    - name: web
                      port: 8080
                      tags: {version: "2"}
                      check: {command: [./check, --fast], every: 5s}
                """, Map.of()).services().register().getFirst();
        assertEquals("web", service.label());
        assertEquals(8080, service.port());
        assertEquals("version=2", service.tags().toString());
        assertEquals(List.of("./check", "--fast"), service.check().command());
        assertEquals(ConfigDuration.parse("5s"), service.check().every());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: web}                                   | needs a port",
                "{port: 80}                                    | needs a name",
                "{name: Web, port: 80}                         | as in DNS",
                "{name: web, port: 80, address: example}       | must be an IP address",
                "{name: web, port: 80, check: {tcp: 'a:1', ttl: 5s}} | one of http",
                "{name: web, port: 80, check: {http: 'ftp://a'}}     | such as http",
                "{name: web, port: 80, chek: {}}               | did you mean \"check\"",
                "{name: web, port: 80}, {name: web, port: 81}  | twice",
            })
    void rejectsAnInvalidService(String service, String reason) {
        String problem = problem("services:\n  register: [" + service + "]\n", Map.of());
        assertTrue(problem.contains(reason), problem);
    }

    @Test
    void servicesCannotComeFromAVariable() {
        assertTrue(problem("", Map.of("MURMUR_SERVICES_REGISTER", "web")).contains("only be set in a file"));
    }

    @Test
    void aCommandWithoutArgumentsNeedsNoList() throws ConfigException {
        Config config = read("events: {handlers: [{on: member-dead, run: ./script}]}", Map.of());
        assertEquals(List.of("./script"), config.events().handlers().getFirst().run());
        assertTrue(problem("events: {handlers: [{run: ./script --fast}]}", Map.of())
                .contains("a list such as"));
    }
}

package io.murmur.sidecar.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigReader;
import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.access.Tokens;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.http.Wire.Reply;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of the page of the swarm, at an agent that asks everybody else for a token. */
@Timeout(60)
class SwarmPageIT {
    private static final String BROWSER = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8\r\n";
    private static final Pattern LINK = Pattern.compile("(?:href=|src=|from )[\"'](?:\\./)?([a-z]+\\.[a-z]+)[\"']");

    private final String token = Tokens.make(new SecureRandom());

    @TempDir
    private Path folder = Path.of("");

    private Sidecar agent;
    private InetSocketAddress api;

    @BeforeEach
    void start() throws Exception {
        Path tokens = Files.writeString(folder.resolve("tokens"), Tokens.line("will", AccessRole.WRITE, token));
        String yaml = "{agent: {bind: \"127.0.0.1:0\"}, api: {bind: \"127.0.0.1:0\", health: \"127.0.0.1:0\", tokens: '"
                + tokens + "'}}";
        Keyring keyring = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));
        agent = Sidecar.start(ConfigReader.read("page.yaml", yaml, Map.of()), keyring, "test", List.of());
        api = Objects.requireNonNull(agent.api()).bound();
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private Reply ask(String line, String headers) throws IOException {
        return ask(api, line, headers);
    }

    private static Reply ask(InetSocketAddress at, String line, String headers) throws IOException {
        try (Wire wire = new Wire(at)) {
            wire.send(line + " HTTP/1.1\r\nHost: 127.0.0.1:" + at.getPort() + "\r\n" + headers + "\r\n");
            return wire.reply(line.startsWith("HEAD"));
        }
    }

    @Test
    void browsersAreLedToThePageAndProgramsAreAnsweredAsBefore() throws IOException {
        Reply led = ask("GET /", BROWSER);
        assertEquals(302, led.code());
        assertEquals("ui/", led.header("Location"));
        assertEquals("ui/", ask("GET /ui", "").header("Location"));
        assertEquals(401, ask("GET /", "Accept: */*\r\n").code());
        assertEquals(
                404, ask("GET /", "Authorization: Bearer " + token + "\r\n").code());
        assertEquals(200, ask("HEAD /ui/", BROWSER).code());
    }

    @Test
    void everyFileThatThePageNeedsComesFromTheAgentAndRunsNothingElse() throws IOException {
        Deque<String> wanted = new ArrayDeque<>(List.of(""));
        Set<String> seen = new HashSet<>(wanted);
        while (!wanted.isEmpty()) {
            String name = wanted.remove();
            Reply file = ask("GET /ui/" + name, "");
            assertEquals(200, file.code(), name);
            String policy = file.header("Content-Security-Policy");
            assertTrue(policy.startsWith("default-src 'none'; script-src 'self'; style-src 'self'"), policy);
            assertFalse(policy.contains("unsafe"), policy);
            assertTrue(policy.contains("frame-ancestors 'none'"), policy);
            assertEquals("nosniff", file.header("X-Content-Type-Options"));
            assertFalse(file.header("Content-Type").isEmpty(), name);
            Matcher link = LINK.matcher(file.body());
            while (link.find()) {
                if (seen.add(link.group(1))) {
                    wanted.add(link.group(1));
                }
            }
        }
        assertTrue(
                seen.containsAll(Set.of("page.js", "page.css", "uplot.js", "uplot.css", "ring.js")), seen.toString());
    }

    @Test
    void nothingElseIsServed() throws IOException {
        for (String path :
                List.of("/ui/none.js", "/ui/../v1/version", "/ui/%2e%2e/page.js", "/ui/page.class", "/ui//page.js")) {
            assertEquals(401, ask("GET " + path, "").code(), path);
        }
        assertEquals(401, ask("DELETE /ui/page.js", "").code());
        InetSocketAddress health = Objects.requireNonNull(agent.health()).bound();
        assertEquals(404, ask(health, "GET /ui/", BROWSER).code());
    }

    @Test
    void onlyTheAgentsOwnPageMayAskAndItWritesOnlyWithAToken() throws IOException {
        String own = "Origin: http://127.0.0.1:" + api.getPort() + "\r\nSec-Fetch-Site: same-origin\r\n";
        String bearer = "Authorization: Bearer " + token + "\r\n";
        String put = "PUT /v1/entries/a";
        assertEquals(200, ask("GET /v1/version", own + bearer).code());
        assertEquals(200, ask(put, own + bearer + "Content-Length: 0\r\n").code());
        assertEquals(403, ask(put, own + "Content-Length: 0\r\n").code());
        String other = "Origin: http://127.0.0.1:1\r\n";
        assertEquals(403, ask("GET /v1/version", other + bearer).code(), "another port is another site");
        assertEquals(403, ask(put, other + bearer + "Content-Length: 0\r\n").code());
    }

    @Test
    void aLinkMayLeadFromAnotherSiteToThePageAndToNothingElse() throws IOException {
        String link = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n";
        assertEquals(302, ask("GET /", link + BROWSER).code());
        assertEquals(200, ask("GET /ui/", link).code());
        assertEquals(403, ask("GET /v1/health", link).code());
        assertEquals(
                403,
                ask("GET /ui/", "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\n")
                        .code());
        assertEquals(403, ask("POST /ui/", link + "Content-Length: 0\r\n").code());
    }

    @Test
    void thePageSaysWhatToDoAboutEveryTrouble() throws IOException {
        String remedies = Files.readString(
                Page.root().resolve("agent/sidecar/src/main/resources/io/murmur/sidecar/ui/remedies.js"));
        for (Trouble trouble : Trouble.values()) {
            assertTrue(remedies.contains("\n  " + Documents.lower(trouble) + ": ["), trouble.toString());
        }
    }
}

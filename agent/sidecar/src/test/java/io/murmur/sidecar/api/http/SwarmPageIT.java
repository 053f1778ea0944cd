package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.api.http.RawClient.Reply;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Tokens;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The static files of the swarm's web page, on an agent that requires tokens for everything else. */
@Timeout(60)
class SwarmPageIT {
    private static final String BROWSER = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8\r\n";
    private static final Pattern LINK = Pattern.compile("(?:href=|src=|from ?)[\"'](?:\\./)?([a-z]+\\.[a-z]+)[\"']");

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final String token = Tokens.generate(new SecureRandom());

    @TempDir
    private Path directory = Path.of("");

    private Sidecar agent;
    private InetSocketAddress api;

    @BeforeEach
    void start() throws Exception {
        Path tokens = Files.writeString(directory.resolve("tokens"), Tokens.line("will", AccessRole.WRITE, token));
        agent = swarm.start("api: {health: '127.0.0.1:0', tokens: '" + tokens + "'}");
        api = Objects.requireNonNull(agent.api()).bound();
    }

    private Reply send(String line, String headers) throws IOException {
        return send(api, line, headers);
    }

    private static Reply send(InetSocketAddress at, String line, String headers) throws IOException {
        try (RawClient wire = new RawClient(at)) {
            wire.send(line + " HTTP/1.1\r\nHost: 127.0.0.1:" + at.getPort() + "\r\n" + headers + "\r\n");
            return wire.reply(line.startsWith("HEAD"));
        }
    }

    @Test
    void redirectsOnlyBrowsersToThePage() throws IOException {
        Reply redirect = send("GET /", BROWSER);
        assertEquals(302, redirect.code());
        assertEquals("ui/", redirect.header("Location"));
        assertEquals("ui/", send("GET /ui", "").header("Location"));
        assertEquals(401, send("GET /", "Accept: */*\r\n").code());
        assertEquals(
                404, send("GET /", "Authorization: Bearer " + token + "\r\n").code());
        assertEquals(200, send("HEAD /ui/", BROWSER).code());
    }

    @Test
    void servesEveryFileOfThePageWithAStrictSecurityPolicy() throws IOException {
        Deque<String> pending = new ArrayDeque<>(List.of(""));
        Set<String> seen = new HashSet<>(pending);
        while (!pending.isEmpty()) {
            String name = pending.remove();
            Reply file = send("GET /ui/" + name, "");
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
                    pending.add(link.group(1));
                }
            }
        }
        assertTrue(
                seen.containsAll(
                        Set.of("page.js", "page.css", "uplot.js", "uplot.css", "preact.js", "htm.js", "ring.js")),
                seen.toString());
    }

    @Test
    void servesNoOtherFiles() throws IOException {
        for (String path :
                List.of("/ui/none.js", "/ui/../v1/version", "/ui/%2e%2e/page.js", "/ui/page.class", "/ui//page.js")) {
            assertEquals(401, send("GET " + path, "").code(), path);
        }
        assertEquals(401, send("DELETE /ui/page.js", "").code());
        InetSocketAddress health = Objects.requireNonNull(agent.health()).bound();
        assertEquals(404, send(health, "GET /ui/", BROWSER).code());
    }

    @Test
    void acceptsOnlySameOriginRequestsAndWritesOnlyWithAToken() throws IOException {
        String own = "Origin: http://127.0.0.1:" + api.getPort() + "\r\nSec-Fetch-Site: same-origin\r\n";
        String bearer = "Authorization: Bearer " + token + "\r\n";
        String put = "PUT /v1/entries/a";
        assertEquals(200, send("GET /v1/version", own + bearer).code());
        assertEquals(200, send(put, own + bearer + "Content-Length: 0\r\n").code());
        assertEquals(403, send(put, own + "Content-Length: 0\r\n").code());
        String other = "Origin: http://127.0.0.1:1\r\n";
        assertEquals(403, send("GET /v1/version", other + bearer).code(), "another port is another site");
        assertEquals(403, send(put, other + bearer + "Content-Length: 0\r\n").code());
    }

    @Test
    void onlyInDevelopmentThePageWritesWithoutATokenAndOtherSitesNever() throws Exception {
        ApiServer open = Objects.requireNonNull(swarm.start().api());
        InetSocketAddress at = open.bound();
        String put = "PUT /v1/entries/a";
        String own = "Content-Length: 0\r\nOrigin: http://127.0.0.1:" + at.getPort() + "\r\n";
        assertEquals(403, send(at, put, own).code());
        assertFalse(send(at, "GET /v1/access", "").body().contains("development"));

        open.enableDevelopment();

        assertEquals(200, send(at, put, own).code());
        assertTrue(send(at, "GET /v1/access", "").body().contains("\"development\":true"));
        for (String other : List.of("Origin: http://127.0.0.1:1", "Origin: null", "Sec-Fetch-Site: same-site")) {
            assertEquals(
                    403, send(at, put, "Content-Length: 0\r\n" + other + "\r\n").code(), other);
        }
    }

    @Test
    void allowsCrossSiteNavigationOnlyToThePage() throws IOException {
        String link = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n";
        assertEquals(302, send("GET /", link + BROWSER).code());
        assertEquals(200, send("GET /ui/", link).code());
        assertEquals(403, send("GET /v1/health", link).code());
        assertEquals(
                403,
                send("GET /ui/", "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\n")
                        .code());
        assertEquals(403, send("POST /ui/", link + "Content-Length: 0\r\n").code());
    }

    @Test
    void thePageHasARemedyForEveryTrouble() throws IOException {
        String remedies = Files.readString(
                Page.root().resolve("agent/sidecar/src/main/resources/io/murmur/sidecar/ui/remedies.js"));
        for (Trouble trouble : Trouble.values()) {
            assertTrue(remedies.contains("\n  " + Encodings.lower(trouble) + ": ["), trouble.toString());
        }
    }
}

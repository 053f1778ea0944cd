package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.Main;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.access.SelfSignedCertificate;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands against agents with restricted access: a Unix socket, tokens, TLS and the audit log. */
@Timeout(120)
class AccessIT {
    private final TestSwarm swarm = new TestSwarm();

    /** The standard error of the last command. */
    private String err = "";

    @TempDir
    private Path directory = Path.of("");

    /** Starts a lone agent with these API settings. The caller closes it. */
    private Sidecar start(String api) {
        return swarm.start("{agent: {name: ada, join: []}, api: {" + api + "}}");
    }

    private String startError(String api) {
        return String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> start(api)).getMessage());
    }

    private String expect(int code, String api, String... words) {
        return check(code, CommandRun.at(api, words));
    }

    private String run(int code, String... words) {
        return check(code, CommandRun.of(words));
    }

    private String check(int code, CommandRun run) {
        err = run.err();
        return run.expect(code);
    }

    @Test
    void commandsWorkOverAUnixSocket() throws Exception {
        Path file = directory.resolve("api.sock");
        String api = "unix:" + file;
        try (Sidecar agent = start("enabled: false, socket: '" + file + "'")) {
            assertEquals(null, agent.api());
            assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            assertTrue(expect(0, api, "put", "greeting", "hello you").startsWith("greeting written"));
            assertEquals("hello you\n", expect(0, api, "get", "greeting"));
            String longValue = "long ".repeat(100_000);
            expect(0, api, "put", "long", longValue);
            assertEquals(longValue + "\n", expect(0, api, "get", "long"));
            assertTrue(watched(api).contains("put news = now"));
            assertTrue(expect(0, api, "health").startsWith("ready"));
            assertEquals("", expect(1, api, "get", "nothing"));
            assertTrue(startError("enabled: false, socket: '" + file + "'").contains("another program is listening"));
            assertEquals("hello you\n", expect(0, api, "get", "greeting"), "the failed start left the socket intact");
        }
        assertFalse(Files.exists(file));
        expect(3, api, "members");
        assertTrue(err.contains("cannot connect to an agent at " + api), err);
    }

    /** Writes repeatedly until a watch has printed a change, and returns its output. */
    private String watched(String api) {
        CompletableFuture<CommandRun> watch =
                CompletableFuture.supplyAsync(() -> CommandRun.at(api, "watch", "--count", "1"));
        while (!watch.isDone()) {
            expect(0, api, "put", "news", "now");
        }
        return watch.join().expect(0);
    }

    @Test
    void onlyTheSocketOfADeadAgentIsReplaced() throws Exception {
        Path file = directory.resolve("api.sock");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(file));
        }
        assertTrue(Files.exists(file));
        try (Sidecar agent = start("enabled: false, socketMode: '0600', socket: '" + file + "'")) {
            assertNotNull(agent);
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            expect(0, "unix:" + file, "members");
        }
        Files.writeString(file, "a letter");
        assertTrue(startError("enabled: false, socket: '" + file + "'").contains("is not a socket"));
        assertEquals("a letter", Files.readString(file));
        String nowhere = directory.resolve("none/api.sock").toString();
        assertTrue(startError("enabled: false, socket: '" + nowhere + "'")
                .startsWith("api.socket: not a writable directory"));
    }

    @Test
    void commandsSendATokenFromAFile() throws Exception {
        String tokens = directory.resolve("tokens").toString();
        Path ada = Files.writeString(directory.resolve("ada"), run(0, "token", "ada", "write", "--file", tokens));
        Path eve = Files.writeString(directory.resolve("eve"), run(0, "token", "eve", "read", "--file", tokens));
        assertEquals("", run(2, "token", "ada", "king", "--file", tokens));
        assertEquals("", run(2, "token", "a da", "read", "--file", tokens));
        assertEquals("", run(2, "token", "ada", "read", "--file", ada.toString()), "not a tokens file");
        assertEquals(2, Files.readAllLines(Path.of(tokens)).size());
        try (Sidecar agent = start("bind: \"127.0.0.1:0\", tokens: '" + tokens + "'")) {
            String api = CommandRun.api(agent);
            Files.writeString(ada, "\uFEFF" + Files.readString(ada));
            expect(1, api, "members");
            assertTrue(err.contains("MURMUR_TOKEN"), err);
            expect(0, api, "put", "greeting", "hello", "--token-file", ada.toString());
            assertEquals("hello\n", expect(0, api, "get", "greeting", "--token-file", eve.toString()));
            expect(1, api, "delete", "greeting", "--token-file", eve.toString());
            assertTrue(err.contains("the request requires the role write, and eve has read"), err);
            expect(
                    2,
                    api,
                    "members",
                    "--token-file",
                    directory.resolve("nobody").toString());
            expect(0, api, "health");
        }
    }

    @Test
    @Tag("slow")
    void commandsTrustTheConfiguredCa() throws Exception {
        SelfSignedCertificate own = SelfSignedCertificate.of(directory, "own", "EC", "-1d", 90);
        SelfSignedCertificate other = SelfSignedCertificate.of(directory, "other", "EC", "-1d", 90);
        String files = ", certificate: '" + own.certificate() + "', privateKey: '" + own.key() + "'";
        try (Sidecar agent = start("bind: \"127.0.0.1:0\"" + files)) {
            String api = "https://" + CommandRun.api(agent);
            String trust = own.certificate().toString();
            expect(0, api, "put", "greeting", "hello", "--ca", trust);
            assertEquals("hello\n", expect(0, api, "get", "greeting", "--ca", trust));
            expect(3, api, "members");
            assertTrue(err.contains("use --ca to trust"), err);
            assertFalse(err.contains("sun.security"), err);
            List<String> members = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName(),
                    "members",
                    "--api",
                    api);
            try (Program trusting = Program.start("members", directory, members, Map.of("SSL_CERT_FILE", trust))) {
                assertEquals(0, trusting.awaitExit(), "the system's CAs are trusted: " + trusting.log());
            }
            expect(3, api, "members", "--ca", other.certificate().toString());
            expect(2, api, "members", "--ca", own.key().toString());
            expect(1, api.replace("https", "http"), "members");
            assertTrue(err.contains("This API requires HTTPS: use an https:// URL"), err);
        }
    }

    @Test
    void theAuditLogRecordsChangesWithTheirAuthors() throws Exception {
        Path audit = directory.resolve("audit.jsonl");
        Path socket = directory.resolve("api.sock");
        String tokens = directory.resolve("tokens").toString();
        String ada = Files.writeString(directory.resolve("ada"), run(0, "token", "ada", "write", "--file", tokens))
                .toString();
        String version;
        try (Sidecar agent = start(
                "bind: \"127.0.0.1:0\", tokens: '" + tokens + "', audit: '" + audit + "', socket: '" + socket + "'")) {
            String api = CommandRun.api(agent);
            String written = expect(0, api, "put", "greeting", "a secret", "--token-file", ada)
                    .strip();
            version = written.substring(written.lastIndexOf(' ') + 1);
            expect(0, api, "get", "greeting", "--token-file", ada);
            expect(1, api, "put", "greeting", "a stranger's");
            expect(1, api, "forget", "ada", "--token-file", ada);
            expect(0, "unix:" + socket, "delete", "greeting", "--scope", "swarm");
        }
        String text = Files.readString(audit);
        assertFalse(text.contains("secret") || text.contains("stranger"), text);
        List<JsonNode> lines = new ArrayList<>();
        for (String line : text.lines().toList()) {
            lines.add(new ObjectMapper().readTree(line));
        }
        assertEquals(
                List.of(200, 403, 200),
                lines.stream().map(line -> line.get("status").asInt()).toList(),
                text);
        JsonNode put = lines.getFirst();
        assertEquals("ada", put.get("name").asText());
        assertEquals("PUT", put.get("method").asText());
        assertEquals("/v1/entries/greeting", put.get("path").asText());
        assertEquals(version, put.get("version").asText());
        assertTrue(put.get("address").asText().startsWith("127.0.0.1:"), text);
        JsonNode deleted = lines.getLast();
        assertEquals("unix", deleted.get("address").asText());
        assertEquals(System.getProperty("user.name"), deleted.get("name").asText());
        assertTrue(deleted.get("version").asText().compareTo(version) > 0, text);
    }
}

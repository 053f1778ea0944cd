package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MurmurIT {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void theCommandsWorkOnARunningAgent() throws Exception {
        Config.Api api = Config.DEFAULT.api();
        Config config = Config.DEFAULT
                .with(new Config.Agent(
                        "cli",
                        new HostPort("127.0.0.1", 0),
                        "",
                        List.of(),
                        Config.DEFAULT.agent().leave()))
                .with(new Config.Api(
                        true,
                        new HostPort("127.0.0.1", 0),
                        false,
                        api.bodyMax(),
                        api.writeWait(),
                        16,
                        2,
                        api.heartbeat()));
        Keyring keyring = Keyring.of("cli", List.of(Keyring.generate(new SecureRandom())));
        try (Sidecar sidecar = Sidecar.start(config, keyring, "test", List.of())) {
            ApiServer served = sidecar.api();
            assertNotNull(served);
            String address = "http://127.0.0.1:" + served.bound().getPort();
            assertEquals("", expect(1, address, "get", "greeting"));
            assertTrue(expect(0, address, "put", "greeting", "hello you").startsWith("greeting written"));
            assertEquals("hello you\n", expect(0, address, "get", "greeting"));
            assertTrue(expect(0, address, "list", "--json").contains("\"value\":\"hello you\""));
            assertTrue(expect(0, address, "members").contains("cli *"));
            assertTrue(expect(0, address, "proof", "greeting", "--verify").contains("signed by its owner"));
            assertTrue(expect(0, address, "proof", "greeting", "--under", "swarm", "--verify")
                    .contains("signed by its owner"));
            assertTrue(expect(0, address, "put", "greeting", "dear mates", "--scope", "group")
                    .startsWith("greeting written"));
            assertEquals("dear mates\n", expect(0, address, "get", "greeting", "--scope", "group"));
            assertEquals("hello you\n", expect(0, address, "get", "greeting"));
            assertTrue(expect(0, address, "proof", "greeting", "--scope", "group", "--verify")
                    .contains("dear mates"));
            assertTrue(expect(0, address, "list", "--scope", "group").contains("dear mates"));
            assertTrue(
                    expect(0, address, "delete", "greeting", "--scope", "group").startsWith("greeting deleted"));
            writesOnConditions(address);
            writesItsOwnKeys(address);
            printsValuesWhole("127.0.0.1:" + served.bound().getPort());
            saysTheSameWhoeverReadsTheWords(address);
            assertEquals("", expect(1, address, "forget", "nobody"));
            assertEquals("", expect(1, address, "forget", "cli"));
            assertTrue(err.toString().contains("only a dead member can be forgotten"), err.toString());
            String wrong = "00".repeat(32);
            assertTrue(expect(1, address, "proof", "greeting", "--root", wrong).contains("NOT PROVED"));
            assertTrue(expect(0, address, "convergence", "greeting").contains("of the swarm"));
            assertTrue(expect(0, address, "health").startsWith("ready"));
            assertTrue(expect(0, address, "version").contains("agent  test"));
            assertTrue(expect(0, address, "delete", "greeting").startsWith("greeting deleted"));
            assertEquals("", expect(2, address, "put", "greeting"));
        }
        assertEquals("", expect(3, "http://127.0.0.1:1", "members"));
        assertTrue(err.toString().contains("no agent answers"));
    }

    /** Takes an address without http:// as well. */
    private void printsValuesWhole(String bare) {
        String longValue = "long ".repeat(8_000);
        expect(0, bare, "put", "long", longValue);
        assertEquals(longValue + "\n", expect(0, bare, "get", "long"), "whatever its size, and without http://");
        expect(0, bare, "put", "tricky", "base64:/w==");
        assertEquals("base64:YmFzZTY0Oi93PT0=\n", expect(0, bare, "get", "tricky"), "no bytes, but this text");
    }

    /** Words of the usual kind are read without picocli, and any further option leads to it. */
    private void saysTheSameWhoeverReadsTheWords(String address) {
        for (String value : List.of("plain", "base64:", "a=b", "", "zwei Wörter")) {
            String quick = expect(0, address, "put", "same", value);
            String thorough = expect(0, address, "put", "same", value, "--scope=swarm");
            assertEquals(quick.replaceAll("[0-9.]+", ""), thorough.replaceAll("[0-9.]+", ""));
            assertEquals(expect(0, address, "get", "same", "--scope=swarm"), expect(0, address, "get", "same"));
        }
        err.getBuffer().setLength(0);
        expect(1, address, "get", "missing");
        String quick = err.toString();
        err.getBuffer().setLength(0);
        expect(1, address, "get", "missing", "--scope=swarm");
        assertEquals(err.toString(), quick);
    }

    private void writesItsOwnKeys(String address) {
        assertTrue(expect(0, address, "put", "--own", "mood", "fine").startsWith("mood written"));
        assertEquals("fine\n", expect(0, address, "get", "--own", "mood"));
        assertEquals("fine\n", expect(0, address, "get", "mood", "--of", "cli"));
        assertEquals("", expect(1, address, "get", "mood"), "that is another key");
        String listed = expect(0, address, "list", "--own");
        assertTrue(listed.lines().anyMatch(line -> line.startsWith("mood ") && line.endsWith(" cli")), listed);
        String proof = expect(0, address, "proof", "mood", "--own", "--verify");
        assertTrue(proof.contains("signed by its owner") && proof.contains("\nwriter "), proof);
        assertTrue(expect(0, address, "convergence", "mood", "--own").contains("of the swarm"));
        assertEquals("", expect(1, address, "put", "--own", "murmur/voter", "x"));
        assertTrue(err.toString().contains("choose a name that does not begin with murmur/"), err.toString());
        assertEquals("", expect(2, address, "get", "mood", "--of", "cli", "--writers", "cli"));
        assertEquals("", expect(1, address, "put", "--writers", "nobody,cli", "plan", "x"));
        assertEquals(
                "",
                expect(1, address, "put", "--writers", "", "plan", "x"),
                "a variable without a value gives no right");
        assertEquals("", expect(1, address, "get", "plan"));
        assertTrue(expect(0, address, "delete", "--own", "mood").startsWith("mood deleted"));
    }

    private void writesOnConditions(String address) {
        assertEquals("", expect(1, address, "put", "greeting", "hi", "--if-absent"));
        assertEquals("", expect(1, address, "put", "greeting", "hi", "--if-match", "1.0"));
        assertTrue(err.toString().contains("this agent holds version"), err.toString());
        String written = expect(0, address, "put", "once", "hi", "--if-absent", "--copies", "1")
                .strip();
        String version = written.substring(written.lastIndexOf(' ') + 1);
        assertEquals("", expect(2, address, "put", "once", "ho", "--if-absent", "--if-match", version));
        written = expect(0, address, "put", "once", "ho", "--if-match", version).strip();
        assertEquals("", expect(1, address, "delete", "once", "--if-match", version));
        expect(0, address, "delete", "once", "--if-match", written.substring(written.lastIndexOf(' ') + 1));
    }

    @Test
    void theShippedConfigurationIsPrintedAndGood() {
        assertEquals(0, run("agent", "--print-config"));
        assertTrue(out.toString().contains("newsInterval: 5ms"));
        assertEquals(0, run("agent", "--check-config"));
    }

    @Test
    void aNewIdentityIsForAnAgentThatKeepsOne() {
        assertEquals(2, run("agent", "--new-identity"));
        assertTrue(err.toString().contains("needs a --data-dir"), err.toString());
    }

    @Test
    void anAgentWithoutAKeySaysHowToGetOne() {
        assertEquals(2, run("agent", "--bind", "127.0.0.1:0"));
        assertTrue(err.toString().contains("--dev-key"), err.toString());
    }

    private String expect(int code, String address, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--api");
        line.add(address);
        out.getBuffer().setLength(0);
        assertEquals(code, run(line.toArray(new String[0])), () -> String.join(" ", words) + ": " + err);
        return out.toString();
    }

    private int run(String... words) {
        return Murmur.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
    }
}

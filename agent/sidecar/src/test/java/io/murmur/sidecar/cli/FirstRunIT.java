package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.ProcessSwarm;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a new user tries in a swarm from {@code init}. */
@Timeout(120)
class FirstRunIT {
    @TempDir
    private Path folder = Path.of("");

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    /** Returns the standard output of a process, with its standard error if they share a terminal. */
    private String launch(Sidecar agent, boolean terminal, String... words) throws Exception {
        List<String> command = ProcessSwarm.murmur();
        command.addAll(List.of(words));
        command.add("--api=" + CommandRun.api(agent));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(terminal)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }

    @Test
    void errorsNameTheNextStep() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            assertHas("--ledger", CommandRun.at(ada, "ledger", "get", "key").expectError(1));
            assertHas(
                    "`murmur voters appoint",
                    CommandRun.at(ada, "propose", "ship it?").expectError(1));

            Path export = folder.resolve("export.gz");
            try (OutputStream compressed = new GZIPOutputStream(Files.newOutputStream(export))) {
                compressed.write(CommandRun.soon(ada, "export").getBytes(UTF_8));
            }
            assertHas("gzip", CommandRun.at(ada, "import", export.toString()).expectError(2));
        }
    }

    @Test
    void doctorFindsNothingJustAfterAJoin() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            swarm.start("ada", Map.of());
            assertHas(
                    "all is well",
                    CommandRun.at(swarm.join("ben", swarm.token()), "doctor").expect(0));
        }
    }

    @Test
    void aDashIsStandardOutput() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            CommandRun.soon(ada, "put", "greeting", "hello");
            String proof = launch(ada, false, "proof", "greeting", "--signers=1", "--out", "-");
            assertTrue(proof.strip().endsWith("-----"), proof);
            assertFalse(Files.exists(folder.resolve("-")));

            String report = CommandRun.succeed(
                    "verify",
                    Files.writeString(folder.resolve("proof"), proof).toString(),
                    "--signers=1",
                    "--authority=" + folder.resolve("ada/data/authority.pub"));
            assertHas("present = hello", report);
            assertFalse(report.contains("--authority"), report);
        }
        assertHas(
                "not standard output", CommandRun.of("ca", "init", "--out", "-").expectError(2));
    }

    @Test
    void aTraceStartsOnANewLine() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            CommandRun.soon(ada, "put", "greeting", "hello");
            assertHas("hello\nAGENT", launch(ada, true, "get", "greeting", "--raw", "--trace"));
        }
    }
}

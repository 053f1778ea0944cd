package io.murmur.sidecar.os.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Timeout(60)
class ChildProcessTest {
    private static ChildProcess start(String... command) throws IOException {
        ChildProcess child =
                ChildProcess.start(List.of(command), ChildProcess.environment(), ChildProcess.Streams.PIPE);
        child.input().close();
        child.errors().close();
        return child;
    }

    private static String output(ChildProcess child) throws Exception {
        try (InputStream output = child.output()) {
            String text = new String(output.readAllBytes(), UTF_8);
            child.awaitExit(Long.MAX_VALUE);
            return text;
        }
    }

    @Test
    void argumentsArriveUnchanged() throws Exception {
        assertEquals("Zürich||$HOME *|", output(start("printf", "%s|", "Zürich", "", "$HOME *")));
    }

    @Test
    void aFatalSignalGivesTheShellsExitCode() throws Exception {
        ChildProcess child = start("sh", "-c", "kill -TERM $$; echo the signal is blocked");
        assertEquals("", output(child));
        assertEquals(143, child.exitCode());
    }

    @Test
    void aChildInheritsOnlyTheStandardStreams() throws Exception {
        String open = "for n in $(seq 3 200); do [ ! -e /dev/fd/$n ] || echo $n; done; echo checked";
        assertEquals("checked\n", output(start("sh", "-c", open)));
    }

    @Test
    void aScriptWithoutAnInterpreterLineRunsInTheShell(@TempDir Path directory) throws Exception {
        Path script = Files.writeString(directory.resolve("script"), "echo \"$1\"\n");
        assertTrue(script.toFile().setExecutable(true));
        assertEquals("a; b\n", output(start(script.toString(), "a; b")));
    }

    @Test
    void theErrorNamesAMissingProgram() {
        String message = String.valueOf(
                assertThrows(IOException.class, () -> start("/no/such/program")).getMessage());
        assertTrue(message.startsWith("cannot run /no/such/program: "), message);
    }

    @Test
    void aGroupIncludesOrphansAndTheGroupsOfDescendants() throws Exception {
        ChildProcess child = start("bash", "-c", "(sleep 300 & echo $!); set -m; sleep 300 & echo $!; wait");
        try (BufferedReader output = new BufferedReader(new InputStreamReader(child.output(), UTF_8))) {
            List<String> pids = output.lines().limit(2).toList();
            assertTrue(child.group().isAlive());
            assertTrue(pids.stream().allMatch(Processes::runs));
            child.group().signal(PosixSignal.KILL);
            Processes.await("the group ends", () -> !child.group().isAlive());
            assertFalse(pids.stream().anyMatch(Processes::runs));
        }
    }

    @Test
    void credentialsForTelemetryAreSecrets() {
        Map<String, String> harmless = Map.of("PATH", "/bin", "OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1");
        Map<String, String> environment = new HashMap<>(harmless);
        environment.putAll(Map.of(
                "MURMUR_TOKEN",
                "secret",
                "OTEL_EXPORTER_OTLP_HEADERS",
                "key=secret",
                "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT",
                "http://user:secret@127.0.0.1:1"));
        ChildProcess.removeSecrets(environment);
        assertEquals(harmless, environment);
    }
}

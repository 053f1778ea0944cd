package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SIGHUP has an agent that runs as a service read its configuration again. */
@Timeout(180)
class HangUpIT {
    @Test
    void theSignalReloads(@TempDir Path folder) throws Exception {
        String kill = Program.onThePath("kill");
        assumeFalse(isIgnored(), "this process was started to ignore SIGHUP, and so are those that it starts");
        String yaml = """
                agent: {bind: "127.0.0.1:0"}
                api: {bind: "127.0.0.1:0"}
                security: {keys: ["%s"]}
                """.formatted(Keyring.generate(new SecureRandom()));
        Path file = Files.writeString(folder.resolve("murmur.yaml"), yaml);
        try (Program agent = Launched.start(folder, "ada", Map.of(), "--config", file.toString())) {
            agent.await("it runs", () -> agent.log().contains("API at"));
            Files.writeString(file, yaml + "log: {level: debug}\n");
            assertEquals(
                    0,
                    new ProcessBuilder(kill, "-HUP", "" + agent.pid()).start().waitFor());
            agent.await("it has read the file", () -> agent.log().contains("in force now: log.level"));
            Files.writeString(file, yaml + "log: {level: loud}\n");
            assertEquals(
                    0,
                    new ProcessBuilder(kill, "-HUP", "" + agent.pid()).start().waitFor());
            agent.await("it refuses the file", () -> agent.log().contains("the configuration stays as it was"));
            agent.end();
        }
    }

    /** Linux says which signals a process ignores, the first of them in the last bit. */
    private static boolean isIgnored() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readString(status).lines().anyMatch(line -> line.matches("SigIgn:\\s*[0-9a-f]*[13579bdf]"));
    }
}

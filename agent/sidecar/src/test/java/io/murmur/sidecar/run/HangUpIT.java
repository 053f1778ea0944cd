package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SIGHUP makes an agent reload its configuration, and other signals without a meaning do not end it. */
@Timeout(180)
class HangUpIT {
    @Test
    void sighupAppliesAValidFileAndRejectsAnInvalidOne(@TempDir Path folder) throws Exception {
        String kill = Program.onThePath("kill");
        assumeFalse(isIgnored(), "this process ignores SIGHUP, and its children inherit that");
        String yaml = """
                agent: {bind: "127.0.0.1:0"}
                api: {bind: "127.0.0.1:0"}
                security: {keys: ["%s"]}
                """.formatted(Keyring.generate(new SecureRandom()));
        Path file = Files.writeString(folder.resolve("murmur.yaml"), yaml);
        try (Program agent = Launched.start(folder, "ada", Map.of(), "--config", file.toString())) {
            agent.await("it runs", () -> agent.log().contains("API at"));
            for (String harmless : List.of("-USR1", "-USR2", "-ALRM")) {
                assertEquals(
                        0,
                        new ProcessBuilder(kill, harmless, "" + agent.pid())
                                .start()
                                .waitFor());
            }
            Files.writeString(file, yaml + "log: {level: debug}\n");
            assertEquals(
                    0,
                    new ProcessBuilder(kill, "-HUP", "" + agent.pid()).start().waitFor());
            agent.await("it has read the file", () -> agent.log().contains("applied: log.level"));
            Files.writeString(file, yaml + "log: {level: loud}\n");
            assertEquals(
                    0,
                    new ProcessBuilder(kill, "-HUP", "" + agent.pid()).start().waitFor());
            agent.await("it rejects the file", () -> agent.log().contains("the configuration is unchanged"));
            agent.stop();
        }
    }

    /** Linux lists a process's ignored signals as a bit mask, with SIGHUP in the lowest bit. */
    private static boolean isIgnored() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readString(status).lines().anyMatch(line -> line.matches("SigIgn:\\s*[0-9a-f]*[13579bdf]"));
    }
}

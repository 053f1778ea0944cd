package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoIT {
    @Test
    void theDemoTracesAWriteDetectsADeathAndVerifiesAProof(@TempDir Path folder) throws Exception {
        String out;
        try (Program demo = Program.start(
                "demo", folder, Launched.murmur(List.of(), "demo"), Map.of("TMPDIR", folder.toString()))) {
            int code = demo.awaitExit();
            out = demo.log();
            assertEquals(0, code, out);
        }
        assertTrue(out.contains("The other four declare it dead"), out);
        for (String name : List.of("ben", "cleo", "dan", "eve")) {
            assertTrue(out.matches("(?s).*─ " + name + " +process.*"), out);
        }
        String command = out.lines()
                .filter(line -> line.contains("murmur verify"))
                .findFirst()
                .orElseThrow()
                .strip()
                .substring("murmur ".length());
        assertTrue(command.startsWith("verify " + folder.resolve("murmur-demo-")), command);
        assertTrue(CommandRun.succeed(command.split(" ")).contains("present = hello, swarm"));
        assertTrue(
                CommandRun.of(command.replace("greeting.proof", "changed.proof").split(" "))
                        .expect(1)
                        .startsWith("NOT PROVED"));
    }
}

package io.murmur.sidecar.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.testing.CommandRun;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoIT {
    @Test
    void theDemoTracesAWriteDetectsADeathAndVerifiesAProof() {
        StringWriter out = new StringWriter();
        assertEquals(0, Murmur.run(new PrintWriter(out, true), new PrintWriter(out, true), "demo"));
        assertTrue(out.toString().contains("The other four declare it dead"), out.toString());
        for (String name : List.of("ben", "cleo", "dan", "eve")) {
            assertTrue(out.toString().matches("(?s).*─ " + name + " +process.*"), out.toString());
        }
        String command = out.toString()
                .lines()
                .filter(line -> line.contains("murmur verify"))
                .findFirst()
                .orElseThrow()
                .strip()
                .substring("murmur ".length());
        assertTrue(CommandRun.succeed(command.split(" ")).contains("present = hello, swarm"));
        assertTrue(
                CommandRun.of(command.replace("greeting.proof", "changed.proof").split(" "))
                        .expect(1)
                        .startsWith("NOT PROVED"));
    }
}

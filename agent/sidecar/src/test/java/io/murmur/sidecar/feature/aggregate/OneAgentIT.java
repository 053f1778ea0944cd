package io.murmur.sidecar.feature.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one agent refuses, proves and keeps. */
@Timeout(150)
class OneAgentIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @TempDir
    private Path directory = Path.of("");

    private Sidecar start() {
        return swarm.start("{store: {dataDir: '%s'}}".formatted(directory.resolve("data")));
    }

    private static String run(Sidecar agent, String command) {
        return CommandRun.at(agent, command.split(" ")).expect(0);
    }

    private static void assertRefused(Sidecar agent, String command, String reason) {
        String error = CommandRun.at(agent, command.split(" ")).expectError(1);
        assertTrue(error.contains(reason) && error.lines().count() == 1, error);
    }

    @Test
    @Tag("slow")
    void aRefusalChangesNothing() {
        Sidecar agent = start();
        run(agent, "aggregate define model --with text");
        IntStream.range(1, 8).forEach(i -> run(agent, "aggregate define n" + i));
        run(agent, "report model --text small-7b");
        IntStream.range(1, 16).forEach(i -> run(agent, "report n" + i + " " + i));
        String before = run(agent, "report") + run(agent, "aggregate list");

        assertRefused(agent, "aggregate define ninth", "at most 8 aggregates");
        assertRefused(agent, "aggregate define n1 --with top:33", "1 to 32");
        assertRefused(agent, "aggregate define model", "takes texts");
        assertRefused(agent, "aggregate get ninth", "no aggregate is named ninth");
        assertRefused(agent, "aggregate get n1 --quantiles 0.5", "has no quantiles");
        assertRefused(agent, "aggregate get n1 --agent nobody", "no live member");
        assertRefused(agent, "put \0\4\1n1 value", "to an aggregate");
        assertRefused(agent, "report n16 1", "at most 16 values");
        assertRefused(agent, "report model 1", "takes texts");
        assertRefused(agent, "report n1 --text one", "takes numbers");
        assertRefused(agent, "report n1 NaN", "decimal number");
        assertRefused(agent, "report n1 1e13", "outside the range");
        assertRefused(agent, "choose --by n1,n2,n3,n4,n5,n6,n7,n8,load", "at most 8 criteria");
        assertRefused(agent, "choose --by model", "no candidate reports a number named 'model'");

        assertEquals(before, run(agent, "report") + run(agent, "aggregate list"));
        assertEquals("count     1 of 1 agents\ndistinct  1\n", run(agent, "aggregate get model"));
        assertContains("\"entries\":[]", run(agent, "list --json"));
        Eventually.until(() -> run(agent, "aggregate get n7").contains("sum       7\n"));
    }

    @Test
    @Tag("thorough")
    void aProofWithAnyChangedByteOrFigureIsRefused() throws Exception {
        Sidecar agent = start();
        run(agent, "aggregate define disk --with histogram");
        run(agent, "report disk 71.5");
        String signed = run(agent, "aggregate get disk --proof --json");
        AggregateDocument valid = Json.read(signed, AggregateDocument.class);
        assertEquals(new BigDecimal("71.5"), AggregateProofCheck.check(valid).value());

        byte[] proof = Base64.getDecoder().decode(valid.proof());
        for (int i = 0; i < proof.length; i++) {
            byte[] changed = proof.clone();
            changed[i] ^= (byte) (1 << i % 8);
            AggregateDocument forged = new AggregateDocument(
                    valid.definition(), valid.figures(), valid.coverage(), Encodings.base64(changed));
            assertFalse(AggregateProofCheck.check(forged).verified(), "byte " + i);
        }
        for (String field : List.of("count", "sum", "mean", "min", "max", "value", "agents")) {
            assertContains(
                    "differs from what was signed",
                    verify(signed.replace("\"" + field + "\":", "\"" + field + "\":1"))
                            .expect(1));
        }
        verify(signed.replace("disk", "heat")).expect(1);
        verify("{\"proof\":\"" + valid.proof() + "\"}").expect(1);
        verify(signed, "--signer", "0".repeat(16)).expect(1);
        verify(signed, "--signer", Encodings.hex(agent.node().self().id())).expect(0);
    }

    private CommandRun verify(String document, String... options) throws IOException {
        String file =
                Files.writeString(directory.resolve("proof.json"), document).toString();
        return CommandRun.of(Stream.concat(Stream.of("aggregate", "verify", file), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    @Tag("slow")
    void aRestartKeepsTheDefinitionAndEndsTheValue() {
        Sidecar first = start();
        run(first, "aggregate define disk");
        run(first, "report disk 1");
        assertContains(
                "count 1 of 1 agents, sum 1, mean 1, min 1, max 1", run(first, "aggregate watch disk --count 1"));
        swarm.stop(first);

        Sidecar second = start();
        Eventually.until(() -> run(second, "aggregate get disk").startsWith("count     0 of 1"));
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }
}

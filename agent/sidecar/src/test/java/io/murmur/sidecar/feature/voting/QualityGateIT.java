package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real voters switch to a rule with factors, and decide by their handlers. */
@Timeout(180)
@Tag("slow")
class QualityGateIT {
    private static final int VOTERS = 4;

    @TempDir
    private Path folder = Path.of("");

    private CommandRun found(VotingSwarm swarm, String... options) {
        List<String> words = new ArrayList<>(List.of("ca", "found", swarm.authority.keyOption()));
        IntStream.range(0, VOTERS)
                .forEach(agent -> words.add(swarm.passport(agent).toString()));
        words.addAll(List.of("--after=" + folder.resolve("founding.epoch"), "--out=" + folder.resolve("next.epoch")));
        words.addAll(List.of(options));
        return CommandRun.of(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"FLAT, 4", "TREE, 9"})
    void handlersDecideUnderFactorsThatAllVotersSupport(Topology topology, int agents) throws Exception {
        try (VotingSwarm swarm = new VotingSwarm(folder, agents, topology)) {
            swarm.handlers("{on: question, name: roll out, run: [sh, -c, 'test \"$MURMUR_TEXT\" = \"roll out v2\"']}");
            swarm.found(VOTERS);
            String factors = "--factor=presence=20:3d,agreement=10";
            assertTrue(found(swarm, factors).expectError(1).contains("agent-3 ("));
            assertTrue(found(swarm, factors, "--weights=stake").expectError(2).contains("only to --weights factors"));
            assertFalse(Files.exists(folder.resolve("next.epoch")));

            String support = "--support=" + folder.resolve("voters.support");
            CommandRun.soon(swarm.agent(agents - 1), "voters", support);
            assertTrue(found(swarm, factors, support).expect(0).contains("at most 25.0 %"));
            swarm.succeedAt(0, "found", folder.resolve("next.epoch").toString());
            Eventually.until(
                    () -> swarm.succeedAt(0, "voters").matches("(?s).*PRESENCE +AGREEMENT.*20 % +10 %.*3d +7d.*"));

            assertTrue(verifiedResult(swarm, "roll out v2").contains("accept"));
            assertTrue(verifiedResult(swarm, "roll out v3").contains("reject"));
        }
    }

    private String verifiedResult(VotingSwarm swarm, String text) {
        String id = swarm.succeedAt(0, "propose", text, "--until=10m");
        Path file = folder.resolve(id + ".certificate");
        CommandRun.soon(swarm.agent(0), "decisions", id, "--wait=5s", "--out=" + file);
        return CommandRun.succeed("verify", file.toString(), "--authority=" + swarm.authority.publicFile());
    }
}

package io.murmur.sidecar.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps of the guide to post-quantum certificates, at real agents. */
@Timeout(180)
class PostQuantumIT {

    private static final int VOTERS = 4;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource({"FLAT, 5", "TREE, 9"})
    void anAgentWithoutAVoteSavesACertificateThatAThirdPartyVerifies(Topology topology, int agents) throws Exception {
        try (VotingSwarm swarm = new VotingSwarm(folder, agents, topology)) {
            swarm.found(VOTERS);
            String id = swarm.ask(0, "roll out v2");
            for (int voter = 0; voter < 3; voter++) {
                int agent = voter;
                Eventually.until(
                        () -> swarm.command(agent, "vote", id, "accept").code() == 0);
            }
            swarm.result(id);
            String file = folder.resolve("v2.certificate").toString();
            String[] save = {"decisions", id, "--out=" + file, "--post-quantum"};
            Eventually.until(() -> swarm.command(agents - 1, save).err().contains("murmur ca attest"));

            assertEquals(400, swarm.post(0, "/v1/post-quantum/attestation", "no attestation"));
            String attestation = attest(swarm);
            Eventually.until(() ->
                    swarm.command(0, "attestation", "publish", attestation).code() == 0);
            Eventually.until(() -> swarm.command(agents - 1, save).code() == 0);
            String verdict = VotingSwarm.succeed(
                    "verify", file, "--authority=" + folder.resolve("authority-pq.pub"), "--post-quantum");
            assertTrue(verdict.contains("security  post-quantum"), verdict);

            assertTrue(
                    verdict.lines()
                                    .filter(line -> line.matches("- .*ML-DSA-87"))
                                    .count()
                            >= 3,
                    verdict);

            if (topology == Topology.FLAT) {
                swarm.kill(2);
                swarm.kill(3);
                String path = "/v1/decisions/" + id + "/post-quantum-certificate?within=100ms";
                Eventually.until(() ->
                        swarm.get(0, path).matches(".*needs 3; missing: (agent-[23] \\(no response\\)(, )?){2}.*"));
                swarm.start();
                Eventually.until(() -> swarm.command(2, save).code() == 0);
            }
        }
    }

    private String attest(VotingSwarm swarm) {
        List<String> words = new ArrayList<>(List.of(
                "ca",
                "attest",
                "--key=" + folder.resolve("authority.key"),
                folder.resolve("founding.epoch").toString()));
        for (int voter = 0; voter < VOTERS; voter++) {
            words.add(folder.resolve(voter + ".pqkey").toString());
            swarm.succeedAt(voter, "attestation", "key", "--out=" + words.getLast());
        }
        VotingSwarm.succeed(words.toArray(String[]::new));
        return folder.resolve("founding.attestation").toString();
    }
}

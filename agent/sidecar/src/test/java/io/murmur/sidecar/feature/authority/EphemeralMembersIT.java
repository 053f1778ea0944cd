package io.murmur.sidecar.feature.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Setting;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.admin.AgentCommand;
import io.murmur.sidecar.feature.enrol.JoinException;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.enrol.Joining;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents with an ephemeral token, beside the commands that remove members. */
@Timeout(180)
class EphemeralMembersIT {
    @AutoClose
    private final SecureSwarm swarm;

    private final String token;

    EphemeralMembersIT(@TempDir Path folder) throws Exception {
        swarm = new SecureSwarm(folder, "{}");
        token = swarm.at("issuer", "invite", "--ephemeral").assertSuccess().strip();
    }

    private void enrol(String name) throws IOException {
        OwnerKey key = OwnerKey.generate(new SecureRandom(), new Hasher());
        var _ = Joining.enrol(JoinToken.parse(token), key, name, List.of(), Duration.ofSeconds(30), _ -> {});
    }

    @Test
    void aJobIsLoggedOnlyAtItsIssuerAndExpelledAlone() throws Exception {
        assertTrue(swarm.at("issuer", "invite", "list").assertSuccess().matches("(?s).*unlimited +never +ephemeral.*"));
        enrol("finished");
        enrol("bad");
        assertTrue(swarm.at("issuer", "invite", "enrolled").assertSuccess().contains("finished"));
        assertFalse(Files.exists(swarm.file("issuer").resolve("enrolments")), "no page is written for gossip");

        String output = swarm.at("issuer", "expel", "bad", "--grace=0s", swarm.authority.keyOption())
                .assertSuccess();
        assertEquals(
                1, output.lines().filter(line -> line.startsWith("revoked")).count(), output);
        assertEquals(
                JoinException.Reason.DELETED,
                assertThrows(JoinException.class, () -> enrol("next")).reason());
    }

    @Test
    void anIssuerThatCannotWriteAdmitsJobsAndIsNamedUntilItCan() throws Exception {
        swarm.enrol("ben");
        Path data = swarm.file("issuer");
        List<Path> obstacles = List.of(data.resolve("ephemeral-enrolments/x"), data.resolve("issuer.probe/x"));
        for (Path obstacle : obstacles) {
            Files.createDirectories(obstacle);
        }

        enrol("job");

        for (String name : List.of("issuer", "ben")) {
            Eventually.read(
                    () -> swarm.at(name, "doctor"),
                    run -> run.code() == 1 && run.out().contains("issuer: "));
        }
        for (Path obstacle : obstacles) {
            Files.delete(obstacle);
            Files.delete(data.resolve(obstacle.getName(data.getNameCount())));
        }
        Eventually.until(() -> swarm.at("ben", "doctor").code() == 0);
    }

    @Test
    void theTokenMakesAnAgentEphemeralUnlessItHasAPassport() throws IOException {
        Path file = Files.writeString(swarm.file("job.yaml"), swarm.authority.settings("job"));
        Map<String, Setting> options = Map.of("security.joinToken", new Setting("--token", token));
        assertTrue(AgentCommand.configuration(List.of(file), options).ephemeral());

        Files.writeString(file, swarm.authority.settings("issuer"));
        assertFalse(AgentCommand.configuration(List.of(file), options).ephemeral());
    }

    @Test
    @Tag("thorough")
    void aLastingAgentTakesNoEphemeralPassport() throws Exception {
        Node node = swarm.start("server", token, false);
        Eventually.until(() -> node.troubles().reason(Trouble.ENROLMENT).contains("ephemeral: true"));
    }

    @Test
    @Tag("slow")
    void otherAgentsKnowAJobByItsPassportAndNoRotationWaitsForJobs() throws Exception {
        swarm.enrol("ben");
        var _ = swarm.start("running", token, true);
        var _ = swarm.start("killed", token, true);
        Eventually.until(() -> swarm.isAdmitted("running") && swarm.isAdmitted("killed"));
        Eventually.until(
                () -> swarm.at("ben", "invite", "enrolled").assertSuccess().contains("running"));
        swarm.kill(List.of(swarm.agent("killed")));

        swarm.at("issuer", "keys", "rotate", "--grace=0s").assertSuccess();
        swarm.rotate("issuer").assertSuccess();
    }
}

package io.murmur.sidecar.feature.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The authority's commands beside one dead member of three, which might be behind a partition. */
@Tag("slow")
@Timeout(180)
class DeadMemberIT {
    @AutoClose
    private final SecureSwarm swarm;

    DeadMemberIT(@TempDir Path folder) throws Exception {
        swarm = new SecureSwarm(folder, "{}");
        swarm.enrol("ben", "cleo");
        swarm.awaitMembers();
    }

    private void killCleo() {
        swarm.kill(List.of(swarm.agent("cleo")));
        Eventually.until(() -> swarm.agent("issuer").node().view().roster().dead() == 1);
    }

    @Test
    void theOldKeyIsKeptUntilTheMemberIsForgotten() {
        killCleo();
        String refusal = swarm.rotate("issuer", "--timeout=0s").expectError(1);
        assertTrue(refusal.contains("dead: cleo"), refusal);
        assertFalse(Files.exists(swarm.file("next.key")), "nothing has begun");

        swarm.rotate("issuer", "--keep-old").assertSuccess();
        assertTrue(swarm.rotate("issuer", "--timeout=0s").expectError(1).contains("dead: cleo"));
        assertEquals(2, swarm.agent("issuer").voting().authorities().all().size());

        swarm.at("issuer", "forget", "cleo").assertSuccess();
        assertTrue(swarm.rotate("issuer").assertSuccess().contains("is retired"));
    }

    @Test
    void votersWithoutAQuorumAreNotReplaced() {
        String key = swarm.authority.keyOption();
        CommandRun.soon(swarm.agent("issuer"), "voters", "appoint", "issuer", "ben", "cleo", key);
        Eventually.until(() -> swarm.at("issuer", "doctor").out().contains("if one voter loses its disk"));
        killCleo();

        String refusal = swarm.at("issuer", "voters", "appoint", "issuer", "ben", "--replace", key)
                .expectError(1);

        assertTrue(refusal.contains("no quorum"), refusal);
    }
}

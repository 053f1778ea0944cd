package io.murmur.sidecar.feature.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The authority, and nobody else, deletes the owned keys of a member that has left. */
@Timeout(180)
class AuthorityDeletionsIT {
    @AutoClose
    private final SecureSwarm swarm;

    private final String writers;

    AuthorityDeletionsIT(@TempDir Path folder) throws Exception {
        swarm = new SecureSwarm(folder, "{}");
        swarm.enrol("ben", "gone");
        writers = "--writers=" + swarm.agent("gone").node().writer().hex();
        for (String name : List.of("draft", "draft/1", "draft/2", "result")) {
            CommandRun.soon(swarm.agent("gone"), "put", "--own", name, "text");
        }
        swarm.awaitConvergence();
        swarm.leave(swarm.agent("gone"));
    }

    private String delete(String selector) {
        return CommandRun.soon(swarm.agent("issuer"), "delete", selector, writers, swarm.authority.keyOption());
    }

    private int get(String agent, String name) {
        return swarm.at(agent, "get", name, writers).code();
    }

    @Test
    void onlyTheAuthorityDeletesThemAndOnlyThoseThatItNames() {
        assertTrue(swarm.at("ben", "delete", "draft", writers).err().contains("only its writers"));
        CommandRun.succeed("ca", "init", "--out=" + swarm.file("other"));
        String other = "--key=" + swarm.file("other/authority.key");
        assertTrue(swarm.at("ben", "delete", "draft", writers, other).err().contains("does not match"));

        assertEquals("1 key deleted\n", delete("draft"));
        assertEquals("2 keys deleted\n", delete("--prefix=draft"));

        Eventually.until(() -> get("ben", "draft") == 1 && get("ben", "draft/2") == 1);
        assertEquals(0, get("ben", "result"));
        String proof = swarm.file("proof").toString();
        CommandRun.soon(swarm.agent("ben"), "proof", "draft", writers, "--signers=1", "--out", proof);
        CommandRun.succeed("verify", proof, "--signers=1", "--authority=" + swarm.file("authority.pub"));
    }

    @Test
    @Tag("slow")
    void theDeletionOutlastsTheWritersReturnARestartAndTheAuthority() throws Exception {
        assertEquals("4 keys deleted\n", delete("--prefix="));
        swarm.restart("gone");
        Eventually.until(() -> get("gone", "result") == 1);

        swarm.rotate("issuer").assertSuccess();
        swarm.leave(swarm.agent("ben"));
        swarm.restart("ben");
        swarm.enrol("late");

        swarm.awaitConvergence();
        assertEquals(1, get("late", "result"));
    }
}

package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator governs a swarm of {@code murmur init} that an application has filled. */
@Timeout(300)
@Tag("slow")
class FullSwarmIT {
    private final Path folder;

    @AutoClose
    private final InitSwarm swarm;

    private final Sidecar ada;
    private int keys;

    FullSwarmIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.swarm = new InitSwarm(folder);
        this.ada = swarm.start("ada", Map.of("MURMUR_LIMITS_STATE", "512KiB"));
    }

    private Sidecar join(String name, String state) throws Exception {
        swarm.setUp(name, "join", swarm.token()).expect(0);
        Sidecar agent = swarm.start(name, Map.of("MURMUR_LIMITS_STATE", state));
        Eventually.until(() -> swarm.isComplete() && agent.node().view().stage() == Lifecycle.READY);
        return agent;
    }

    /** Writes ever shorter values, until not even the shortest fits. */
    private void fill(Sidecar agent) throws Exception {
        for (int length : List.of(8_000, 500, 1)) {
            Eventually.until(() -> Requests.to(agent)
                            .put("/v1/entries/app/" + keys++, "x".repeat(length))
                            .statusCode()
                    == 507);
        }
    }

    @Test
    void anOperatorExpelsReplacesTheAuthorityAndDeletes() throws Exception {
        Sidecar ben = join("ben", "512KiB");
        Sidecar small = join("small", "192KiB");
        Sidecar eve = join("eve", "512KiB");
        Eventually.until(() -> CommandRun.soon(ada, "invite", "enrolled").contains("eve"));
        CommandRun.soon(ada, "delegate", "--member=small", swarm.key());
        CommandRun.soon(ada, "voters", "appoint", "ada", "ben", "small", swarm.key());
        for (Sidecar agent : swarm.agents()) {
            fill(agent);
        }
        Eventually.read(() -> CommandRun.at(ada, "doctor"), run -> run.out().contains("memory: small at"))
                .expect(1);

        TestSwarm.awaitTrouble(small, Trouble.INCOMPLETE, "lacks entries");

        CommandRun.at(small, "expel", "eve", "--grace=1ms", swarm.key()).expect(0);
        String id = Encodings.hex(eve.node().self().id());
        for (Sidecar agent : List.of(ben, small)) {
            Eventually.until(
                    () -> Requests.to(agent).get("/v1/revocations").body().contains(id));
            assertEquals(
                    swarm.keys("ada").read(),
                    swarm.keys(agent.node().self().name()).read());
        }
        assertTrue(
                Collections.disjoint(swarm.keys("ada").read(), swarm.keys("eve").read()));

        CommandRun.at(ben, "ca", "rotate", swarm.key(), "--new=" + folder.resolve("next.key"))
                .expect(0);
        CommandRun.at(ada, "invite").expect(0);

        CommandRun.at(small, "delete", "--prefix=app/").expectError(1); // it lacks some of them
        CommandRun.at(ada, "delete", "--prefix=app/").expect(0);
        CommandRun.at(ada, "put", "later", "value").expect(0);
        assertEquals("value", CommandRun.soon(small, "get", "later").strip());
    }

    /** An agent collects nothing in its first minute. Later, it collects before it is nine tenths full. */
    @Test
    void doctorNamesTheMemberThatShortensTheHorizon() throws Exception {
        Sidecar small = join("small", "128KiB");
        Requests api = Requests.to(ada);
        while (small.node().view().state().fill() <= 0.9
                && small.node().troubles().reason(Trouble.HORIZON).isEmpty()) {
            api.put("/v1/entries/app/" + keys, "x");
            api.delete("/v1/entries/app/" + keys++);
        }

        TestSwarm.awaitTrouble(small, Trouble.HORIZON, "lack of room");

        Eventually.read(() -> CommandRun.at(ada, "doctor"), run -> run.out().contains("horizon: small at"))
                .expect(1);
        assertEquals("", ada.node().troubles().reason(Trouble.HORIZON));
    }
}

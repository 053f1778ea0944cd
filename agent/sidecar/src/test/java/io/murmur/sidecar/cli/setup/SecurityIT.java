package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.host.node.LyingAgent;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What strangers, members and revoked machines can do in a swarm of {@code murmur init}, as {@code security.md} states it. */
@Timeout(180)
@Tag("slow")
class SecurityIT {
    private final Path folder;

    @AutoClose
    private final InitSwarm swarm;

    private final Sidecar ada;

    SecurityIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.swarm = new InitSwarm(folder);
        this.ada = swarm.start("ada", Map.of());
    }

    private Sidecar secondIssuer() throws Exception {
        Sidecar ben = swarm.join("ben", swarm.token());
        CommandRun.soon(ada, "delegate", "--member=ben", swarm.key());
        return ben;
    }

    @Test
    void aMemberCanNeitherActForOthersNorAdmitNorChangeTheKeys() throws Exception {
        Sidecar ben = swarm.join("ben", swarm.token());
        CommandRun.soon(ada, "put", "kept", "value");
        assertEquals("value", CommandRun.soon(ben, "get", "kept").strip());
        CommandRun.at(ben, "put", "owned", "value", "--writers=ada").expect(1);
        assertTrue(CommandRun.at(ben, "keys", "add").expectError(1).contains("permit"));
        assertTrue(CommandRun.at(ben, "invite").expectError(1).contains("not an issuer"));

        LyingAgent liar = new LyingAgent(ben.node());
        Eventually.until(() -> {
            liar.lieTo(ada.node());
            return ada.node()
                    .troubles()
                    .reason(Trouble.MEMBER)
                    .contains(Encodings.hex(ben.node().self().id()));
        });

        assertEquals("value", CommandRun.soon(ada, "get", "kept").strip());
        assertEquals(Lifecycle.READY, ada.node().view().stage());
    }

    @Test
    void neitherAStrangerNorTheKeyAloneGetsIn() throws Exception {
        CommandRun.soon(ada, "put", "secret", "value");
        Map<String, String> variables = Map.of(
                "MURMUR_AGENT_JOIN",
                TestSwarm.address(ada),
                "MURMUR_SWARM_ID",
                ada.node().config().swarm().id());
        swarm.setUp("thief", "init").expect(0);
        swarm.keys("thief").write(swarm.keys("ada").read());
        swarm.setUp("stranger", "init").expect(0);
        List<Sidecar> outsiders = List.of(swarm.start("thief", variables), swarm.start("stranger", variables));

        // A member that starts after them gets the entry.
        swarm.setUp("ben", "join", swarm.token()).expect(0);
        CommandRun.soon(swarm.start("ben", Map.of()), "get", "secret");

        outsiders.forEach(each -> CommandRun.at(each, "get", "secret").expect(1));
        assertEquals(2, Eventually.read(() -> ada.node().view().roster().live(), live -> live > 1));
    }

    @Test
    void anExpelledMachineLosesItsPassportTokenSpareIdentityAndKey() throws Exception {
        Sidecar ben = secondIssuer();
        String token = CommandRun.soon(ada, "invite", "--uses=unlimited", "--ttl=never");
        Sidecar cleo = swarm.join("cleo", token);
        Sidecar eve = swarm.join("eve", token);
        JoinToken parsed = JoinToken.parse(token);
        String atBen = new JoinToken(
                        parsed.key(),
                        parsed.fingerprint(),
                        parsed.untilMillis(),
                        List.of(ben.node().config().agent().bind()))
                .text();
        swarm.setUp("off", "join", atBen).expect(0);
        swarm.setUp("spare", "join", atBen).expect(0);
        String keep = "--keep="
                + Encodings.hex(DiskStore.identity(folder.resolve("off/data")).id());
        Eventually.read(
                () -> CommandRun.soon(ada, "invite", "enrolled", Encodings.hex(parsed.id())),
                out -> out.matches("(?s).*spare +\\w+ +absent.*"));
        assertTrue(CommandRun.soon(ada, "expel", "eve", "--dry-run").contains("would revoke the absent agent off"));
        assertTrue(
                CommandRun.at(ada, "expel", "ben", swarm.key()).expectError(1).contains("is an issuer"));

        CommandRun.at(ada, "expel", "eve", keep, "--grace=1ms", swarm.key()).expect(0);

        Sidecar spare = swarm.start("spare", Map.of());
        CommandRun.soon(cleo, "put", "later", "value");
        CommandRun.soon(swarm.start("off", Map.of()), "get", "later");
        // an issuer merges the others' deletions once a second
        Eventually.until(() -> !CommandRun.soon(ben, "invite", "list").contains(Encodings.hex(parsed.id())));
        assertTrue(swarm.setUp("again", "join", atBen).expectError(1).contains("deleted"));
        Eventually.until(() -> CommandRun.soon(ben, "invite", "enrolled").matches("(?s).*spare +\\w+ +revoked.*"));
        for (Sidecar out : List.of(eve, spare)) {
            CommandRun.at(out, "get", "later").expect(1);
            assertTrue(Collections.disjoint(
                    swarm.keys("ada").read(),
                    swarm.keys(out.node().self().name()).read()));
        }
    }

    @Test
    void anAbsentIssuerLeavesAnExpulsionInDoubt() throws Exception {
        Sidecar ben = secondIssuer();
        swarm.join("eve", swarm.token());
        Eventually.until(() -> CommandRun.soon(ada, "invite", "enrolled").contains("eve"));
        swarm.leave(ben);
        Eventually.until(
                () -> CommandRun.at(ada, "expel", "eve", "--dry-run").err().contains("may still redeem"));
    }

    @Test
    void aPodThatMissedItsIssuersRevocationAndANewKeyEnrolsWithItsReplacedTokenFile() throws Exception {
        Path file = Files.writeString(folder.resolve("token"), swarm.token());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Sidecar ben = secondIssuer();
        JoinToken both = JoinToken.parse(CommandRun.soon(ben, "invite"));
        String atBen = new JoinToken(
                        both.key(),
                        both.fingerprint(),
                        both.untilMillis(),
                        both.seeds().subList(0, 1))
                .text();
        swarm.setUp("pod", "join", atBen).expect(0);
        swarm.leave(ben);
        CommandRun.soon(ada, "revoke", "--member=ben", "--force", swarm.key());
        CommandRun.soon(
                ada,
                "invite",
                "delete",
                Encodings.hex(JoinToken.parse(swarm.token()).id()));
        CommandRun.soon(ada, "keys", "rotate", "--grace=1ms");
        // as fsGroup does
        Files.setPosixFilePermissions(swarm.keys("pod").path(), PosixFilePermissions.fromString("rw-rw----"));

        try (Program pod = launch("--token-file=" + file)) {
            Files.writeString(file, CommandRun.soon(ada, "invite"));
            pod.await("its return", () -> ada.node().view().roster().live() == 2);
            assertFalse(pod.log().contains("not used"), pod.log());
        }
    }

    @Test
    void issuersThatRestartTogetherRedeemTokensOnceTheyMeetAndReviveNone() throws Exception {
        Sidecar ben = secondIssuer();
        String token = CommandRun.soon(ben, "invite");
        String deleted = Encodings.hex(JoinToken.parse(swarm.token()).id());
        Eventually.until(() -> CommandRun.soon(ben, "invite", "list").contains(deleted));
        swarm.leave(ada);
        CommandRun.soon(ben, "invite", "delete", deleted);
        swarm.leave(ben);

        for (String name : List.of("ada", "ben")) {
            swarm.start(name, Map.of("MURMUR_MEMBERSHIP_HEAL_INTERVAL", "500ms"));
        }

        swarm.setUp("cleo", "join", token, "--timeout=18s").expect(0);
        assertTrue(swarm.setUp("eve", "join", swarm.token()).expectError(1).contains("deleted"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void withoutALauncherTheTokenLeavesTheArgumentsAndTheJvmKeepsItsOptions() throws Exception {
        try (Program pod = launch(swarm.token())) {
            String arguments = Files.readString(Path.of("/proc/" + pod.pid() + "/cmdline"));
            assertFalse(arguments.contains(swarm.token()));
            assertTrue(arguments.contains("-Xmx200m"));
        }
    }

    private Program launch(String token) throws Exception {
        List<String> command = Launched.murmur(List.of("-Xmx200m"), "join", token);
        command.addAll(swarm.place("pod"));
        Program pod = Program.start("pod", folder, command, Map.of("MURMUR_MEMBERSHIP_HEAL_INTERVAL", "500ms"));
        try {
            pod.await("its start", () -> pod.log().contains("API at"));
        } catch (Exception | AssertionError e) {
            pod.close();
            throw e;
        }
        return pod;
    }
}

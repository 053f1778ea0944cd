package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.manual.Page;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.authority.SigningCommand;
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
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.DelegationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
        String atBen = withSeed(token, ben);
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

    /** Waits for a line of {@code doctor}, and runs its command. Only the key's path and NAME are filled in. */
    private void followDoctor(Sidecar agent, String finding, String name) {
        String out = Eventually.read(() -> CommandRun.at(agent, "doctor").out(), text -> text.contains(finding));
        String command = out.substring(out.indexOf(finding)).split("`", -1)[1];
        run(agent, command.replace("NAME", name)).expect(0);
        Eventually.until(() -> !CommandRun.at(agent, "doctor").out().contains(finding));
    }

    private CommandRun run(Sidecar agent, String command) {
        return CommandRun.at(
                agent,
                Stream.of(command.split(" ", -1))
                        .skip(1)
                        .map(word -> word.equals("authority.key")
                                ? folder.resolve("ada/authority.key").toString()
                                : word)
                        .toArray(String[]::new));
    }

    private CommandRun followManual(Sidecar agent, String command) throws IOException {
        String admission = Files.readString(Page.root().resolve("docs/operate/admission.md"));
        String removal = Files.readString(Page.root().resolve("docs/operate/removal.md"));
        assertTrue((admission + removal).contains("    " + command), command);
        return run(agent, command);
    }

    @Test
    @Timeout(400)
    void theManualAndDoctorSufficeWhenTheFirstMachineIsLost() throws Exception {
        Sidecar ben = swarm.join("ben", swarm.token());
        String shared = CommandRun.soon(ada, "invite", "--uses=5");
        Sidecar eve = swarm.join("eve", shared);
        swarm.setUp("off", "join", CommandRun.soon(ada, "invite")).expect(0);
        Eventually.until(() -> CommandRun.soon(ben, "invite", "enrolled").contains("off"));
        swarm.kill(List.of(ada));

        Eventually.read(
                () -> CommandRun.at(ben, "doctor"),
                run -> run.code() == 1 && run.out().contains("nobody can join"));
        followDoctor(ben, "nobody can join", "");
        Eventually.until(() -> run(ben, "murmur expel eve --dry-run").err().contains("--retire"));
        followDoctor(ben, "ada is not live", "");
        followManual(ben, "murmur forget ada").expect(0);
        String token = followManual(ben, "murmur invite").assertSuccess();
        assertEquals(
                List.of(ben.node().config().agent().bind()),
                JoinToken.parse(token).seeds());
        Sidecar cleo = swarm.join("cleo", token);
        followDoctor(ben, "issuers: only ben", "cleo");
        followManual(ben, "murmur expel eve --key authority.key").expect(0);
        followManual(cleo, "murmur keys rotate").expect(0);

        Sidecar found = swarm.start("ada", Map.of());
        CommandRun.soon(cleo, "put", "later", "value");
        String seed = TestSwarm.address(ben);
        CommandRun.soon(swarm.start("off", Map.of("MURMUR_AGENT_JOIN", seed)), "get", "later");
        assertTrue(swarm.setUp("again", "join", withSeed(shared, ben))
                .expectError(1)
                .contains("deleted"));
        for (Sidecar out : List.of(eve, found)) {
            assertTrue(Collections.disjoint(
                    swarm.keys("ben").read(),
                    swarm.keys(out.node().self().name()).read()));
        }
    }

    private static String withSeed(String token, Sidecar issuer) throws IOException {
        JoinToken parsed = JoinToken.parse(token);
        return new JoinToken(
                        parsed.key(),
                        parsed.fingerprint(),
                        parsed.untilMillis(),
                        List.of(issuer.node().config().agent().bind()),
                        JoinToken.Kind.LASTING)
                .text();
    }

    @Test
    void aRunningIssuerRetiresForGoodAndItsLogStillCounts() throws Exception {
        Sidecar ben = secondIssuer();
        assertTrue(CommandRun.at(ada, "delegate", "--retire=ada", swarm.key())
                .expectError(1)
                .contains("another issuer"));

        followManual(ben, "murmur delegate --retire ada --key authority.key").expect(0);

        assertTrue(CommandRun.at(ada, "invite").expectError(1).contains("retired"));
        assertTrue(CommandRun.soon(ada, "doctor").contains("issuers: only ben"));
        swarm.awaitConvergence();
        assertTrue(CommandRun.soon(ben, "invite", "enrolled").contains("ben"));
        assertTrue(CommandRun.at(ben, "delegate", "--member=ada", swarm.key())
                .expectError(1)
                .contains("retired"));
        assertTrue(CommandRun.at(ben, "revoke", "--member=ada", swarm.key())
                .expectError(1)
                .contains("--force"));
    }

    @Test
    void theLogOfAnIssuerOutlastsItsListingAndMakesANameAmbiguousAtAnyAgent() throws Exception {
        Sidecar ben = swarm.join("ben", swarm.token());
        Path file = folder.resolve("ben/data/agent.delegation");
        String principal = DelegationFile.read(
                        DelegationFile.paths(ada.node().config()).getFirst())
                .delegation()
                .principal();
        Authority authority = SigningCommand.authority(folder.resolve("ada/authority.key"));
        Duration term = Duration.ofDays(90);
        DelegationFile.sign(authority, ben.node().publicKey(), principal, term, term, false)
                .write(file);
        swarm.setUp("laptop", "join", withSeed(CommandRun.soon(ben, "invite"), ben))
                .expect(0);
        Files.move(folder.resolve("laptop"), folder.resolve("lost"));
        Eventually.until(() -> CommandRun.soon(ada, "invite", "list").lines().count() == 3);
        Files.delete(file);
        Eventually.until(() -> !CommandRun.soon(ada, "delegate", "--list").contains("ben"));
        assertTrue(CommandRun.soon(ada, "expel", "laptop", "--dry-run").contains("would revoke"));

        Sidecar laptop = swarm.join("laptop", CommandRun.soon(ada, "invite"));

        assertTrue(CommandRun.at(ada, "expel", "laptop", swarm.key())
                .expectError(1)
                .contains("several"));
        assertTrue(CommandRun.at(laptop, "revoke", "--member=laptop", swarm.key())
                .expectError(1)
                .contains("several"));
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
                        both.seeds().subList(0, 1),
                        JoinToken.Kind.LASTING)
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
            // An installed command gets them in a variable.
            String variables = Files.readString(Path.of("/proc/" + pod.pid() + "/environ"));
            assertTrue(arguments.contains("-Xmx200m") || variables.contains("MURMUR_JAVA_OPTS=-Xmx200m"));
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

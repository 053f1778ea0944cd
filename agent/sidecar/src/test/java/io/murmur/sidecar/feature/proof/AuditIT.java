package io.murmur.sidecar.feature.proof;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.proof.Statement;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An auditor with the swarm's revocations counts no signer that the authority has stopped trusting. */
@Timeout(180)
class AuditIT {
    @TempDir
    private Path folder = Path.of("");

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private CommandRun audit(String proof) {
        return CommandRun.of(
                "verify",
                file(proof),
                "--authority=" + file("cleo/data/authority.pub"),
                "--revocations=" + file("list"),
                "--signers=1");
    }

    /** Saves a proof by a new agent, whose passport and statement the thief of an issuer has dated to a past time. */
    private void forge(String issuer, String proof, long millis) throws Exception {
        Path data = folder.resolve(issuer + "/data");
        Delegation delegation =
                DelegationFile.read(data.resolve(DelegationFile.NAME)).delegation();
        OwnerKey agent = OwnerKey.generate(new SecureRandom(), new Hasher());
        Credential passport =
                Credential.issue(DiskStore.identity(data), delegation, agent.publicKey(), "cleo", List.of(), millis);
        KeyClaim claim = new KeyClaim("any", Bytes.utf8("balance"), false, null);
        Statement statement = Statement.sign(claim, State.of(List.of()), agent, passport.encode(), millis);
        Files.writeString(folder.resolve(proof), new SignedProof(claim, List.of(statement)).text());
    }

    @Test
    void theAgentsOfARetiredIssuerCountOnlyIfItEnrolledThemInTime() throws Exception {
        long startMillis = System.currentTimeMillis();
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            Sidecar ben = swarm.join("ben", swarm.token());
            Sidecar cleo = swarm.join("cleo", swarm.token());
            String issuer = Encodings.hex(ada.node().self().id());
            CommandRun.soon(ada, "delegate", "--member=ben", swarm.key());
            CommandRun.soon(cleo, "proof", "balance", "--signer=cleo", "--out", file("honest"));
            Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("list"));
            assertHas("no agent is revoked", CommandRun.soon(cleo, "revocations", "--out", link.toString()));
            swarm.leave(ada);
            forge("ada", "forged", startMillis);
            assertHas("passport from issuer " + issuer, audit("forged").expect(0));

            CommandRun.soon(ben, "delegate", "--retire=" + issuer, swarm.key());
            Eventually.until(() ->
                    CommandRun.soon(cleo, "revocations", "--out", file("list")).contains("retired"));
            assertHas("from the retired issuer " + issuer, audit("forged").expect(1));
            assertHas("None of them is excluded", audit("honest").expect(0));

            CommandRun.soon(ben, "revoke", "--member=cleo", swarm.key());
            Eventually.until(() ->
                    CommandRun.soon(ben, "revocations", "--out", file("list")).contains(" cleo "));
            assertHas("is revoked", audit("honest").expect(1));

            String list = Files.readString(folder.resolve("list"));
            for (String rest : List.of(list.substring(0, 50), list.substring(150))) {
                Files.writeString(folder.resolve("list"), list + rest);
                assertHas("is damaged", audit("honest").expectError(2));
            }
        }
    }

    @Test
    @Tag("thorough")
    void theListOfAnAgentThatIsCutOffIsMarkedAsPartial() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            Sidecar cleo = swarm.join("cleo", swarm.token());
            CommandRun.soon(cleo, "proof", "balance", "--signer=ada", "--out", file("proof"));
            long cutMillis = System.currentTimeMillis();
            swarm.kill(List.of(ada));
            Eventually.until(() ->
                    CommandRun.at(cleo, "revocations", "--out", file("list")).code() == 1);
            assertHas("The list of revocations is partial", audit("proof").expect(0));
            assertTrue(SwarmFile.REVOCATIONS.read(folder.resolve("list")).syncedMillis() < cutMillis);
        }
    }

    @Test
    @Tag("thorough")
    void aRetiredIssuerThatHasStoppedDoesNotMakeTheListPartial() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            Sidecar ben = swarm.join("ben", swarm.token());
            CommandRun.soon(ada, "delegate", "--member=ben", swarm.key());
            CommandRun.soon(ada, "delegate", "--retire=ben", swarm.key());
            swarm.kill(List.of(ben));
            Eventually.until(() -> CommandRun.at(ada, "members").out().contains("dead"));
            CommandRun.at(ada, "revocations").assertSuccess();
        }
    }

    @Test
    @Tag("thorough")
    void theCollectorWarnsOfASignerThatAnAuditWillNotCount() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            Sidecar ben = swarm.join("ben", swarm.token());
            CommandRun.soon(ada, "delegate", "--member=ben", swarm.key());
            String[] proof = {"proof", "balance", "--signer=ada,ben", "--within=30s"};
            assertEquals("", CommandRun.at(ben, proof).err());

            CommandRun.soon(ben, "delegate", "--retire=ada", swarm.key());
            assertEquals(
                    "murmur: an audit will not count ada, which is a retired issuer\n",
                    CommandRun.at(ben, proof).err());
        }
    }

    @Test
    void aRotationSavesWhatEarlierProofsNeedAndARefusalPointsToIt() throws Exception {
        try (InitSwarm swarm = new InitSwarm(folder)) {
            Sidecar ada = swarm.start("ada", Map.of());
            CommandRun.soon(ada, "proof", "balance", "--signers=1", "--out", file("proof"));
            String output = CommandRun.soon(ada, "ca", "rotate", swarm.key(), "--new=" + file("next.key"));
            var named = Pattern.compile("keep (\\S+\\.pub) and (\\S+)").matcher(output);
            assertTrue(named.find(), output);

            String[] verify = {"verify", file("proof"), "--signers=1", "--authority=" + file("next.pub"), "--json"};
            assertHas("use the old key", CommandRun.of(verify).expect(1));
            verify[3] = "--authority=" + named.group(1);
            assertHas("\"revocationsChecked\":false", CommandRun.succeed(verify).replace(" ", ""));
            verify[4] = "--revocations=" + named.group(2);
            assertHas("None of them is excluded", CommandRun.succeed(verify));

            CommandRun.soon(ada, "revocations", "--out", named.group(2));
            assertHas("give --authority both keys", CommandRun.of(verify).expectError(2));
            Files.writeString(Path.of(named.group(1)), Files.readString(folder.resolve("next.pub")), APPEND);
            assertHas("list of revocations is missing", CommandRun.of(verify).expect(1));
        }
    }
}

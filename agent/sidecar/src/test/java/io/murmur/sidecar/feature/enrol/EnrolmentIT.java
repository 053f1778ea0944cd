package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.feature.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real agents enrol in a swarm that requires passports, driven through the command line. */
class EnrolmentIT {
    private final TestSwarm swarm = new TestSwarm();
    private final Path folder;
    private String topology = "{}";

    EnrolmentIT(@TempDir Path folder) {
        this.folder = folder;
        CommandResult.of("ca", "init", "--out=" + folder).assertSuccess();
    }

    @AfterEach
    void stop() {
        swarm.close();
    }

    private Path file(String agent, String kind) {
        return folder.resolve(agent).resolve(agent + "." + kind);
    }

    private Sidecar start(String name, String setting, Object value) {
        return swarm.start(swarm.config(topology, """
                {agent: {name: %s}, store: {dataDir: '%s'},
                 security: {authority: '%s', envelopeMin: 3, admission: passport, passport: '%s', %s: '%s'}}""".formatted(
                name, folder.resolve(name), folder.resolve("authority.pub"), file(name, "passport"), setting, value)));
    }

    private void ca(String command, Path file) {
        CommandResult.of("ca", command, "--key=" + folder.resolve("authority.key"), file.toString())
                .assertSuccess();
    }

    private Sidecar startIssuer(String name) {
        Sidecar issuer = start(name, "delegation", file(name, "delegation"));
        ca("delegate", file(name, "request"));
        Eventually.until(() -> Files.exists(file(name, "passport")));
        return issuer;
    }

    private static CommandResult at(Sidecar agent, String... words) {
        String api =
                "--api=127.0.0.1:" + Objects.requireNonNull(agent.api()).bound().getPort();
        return CommandResult.of(Stream.concat(Stream.of(words), Stream.of(api)).toArray(String[]::new));
    }

    private static void awaitTrouble(Sidecar agent, String part) {
        Eventually.until(() -> agent.node().troubles().reason(Trouble.ENROLMENT).contains(part));
    }

    @Test
    void aTokenAdmitsAsManyAgentsAsItHasUsesUntilItsIssuerIsRevoked() {
        Sidecar issuer = startIssuer("issuer");
        String token = at(issuer, "invite", "--uses=2").assertSuccess().strip();
        Sidecar ada = start("ada", "joinToken", token);
        Sidecar bob = start("bob", "joinToken", token);
        swarm.awaitMembers();
        assertTrue(at(ada, "invite").err().contains("security.delegation is not set"));

        Sidecar late = start("late", "joinToken", token);
        awaitTrouble(late, "the join token has no uses left");
        var listed = Json.read(at(issuer, "invite", "list", "--json").assertSuccess(), JoinTokensDocument.class)
                .tokens()
                .getFirst();
        assertEquals(2, listed.used());
        assertNull(listed.token());
        at(issuer, "invite", "delete", listed.id()).assertSuccess();
        awaitTrouble(late, "was deleted");
        assertNull(issuer.node().view().roster().find(late.node().self().id()));

        ca("revoke", file("issuer", "passport"));
        String revocation = file("issuer", "revocation").toString();
        Eventually.until(() ->
                IssuerDirectory.delegationOf(bob.node(), issuer.node().self().id()) != null);
        assertTrue(at(bob, "revoke", revocation).err().contains("repeat with --force"));
        at(bob, "revoke", revocation, "--force").assertSuccess();
        Eventually.until(() -> bob.node()
                .troubles()
                .reason(Trouble.ADMISSION)
                .endsWith("the issuer of its passport is revoked. Give it a join token from another issuer"));
        awaitTrouble(bob, "cannot enrol");
        Eventually.until(() -> bob.node().view().roster().live() == 1);
    }

    @Tag("campaign")
    @Test
    void agentsEnrolIntoATreeAndRenewAtAnIssuerInAnotherGroup() throws IOException {
        topology = TestSwarm.TREE;
        Sidecar issuer = startIssuer("issuer");
        String token = at(issuer, "invite", "--uses=5").assertSuccess().strip();
        for (int agent = 0; agent < 5; agent++) {
            start("agent-" + agent, "joinToken", token);
        }
        swarm.awaitTree();

        Node remote = swarm.groups().stream()
                .filter(group -> !group.contains(issuer))
                .findAny()
                .orElseThrow()
                .getFirst()
                .node();
        Path passport = file(remote.self().name(), "passport");
        OwnerKey gone = installOldPassport(remote);
        List<Bytes> expected = List.of(issuer.node().publicKey(), gone.publicKey());
        Eventually.until(() -> issuers(passport).equals(expected));
    }

    /** Gives an agent a passport that is due for renewal. Returns the key of its issuer, which does not run. */
    private OwnerKey installOldPassport(Node agent) throws IOException {
        OwnerKey authority = SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key"));
        OwnerKey gone = TestIssuer.newKey();
        Delegation delegation = new Authority(authority, InstantSource.system(), new SecureRandom())
                .delegate(gone.publicKey(), "fleet", Duration.ofDays(100), Duration.ofDays(30));
        long longAgo = Instant.now().minus(Duration.ofDays(20)).toEpochMilli();
        String name = agent.self().name();
        SwarmFile.CREDENTIAL.replace(
                file(name, "passport"),
                Credential.issue(gone, delegation, agent.publicKey(), name, List.of(), longAgo));
        return gone;
    }

    private static List<Bytes> issuers(Path passport) {
        try {
            return SwarmFile.CREDENTIAL.read(passport).issuers();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("slow")
    void anAgentRenewsAtAnIssuerThatItFindsInTheSwarm() throws IOException {
        Sidecar issuer = startIssuer("issuer");
        Sidecar ada = start("ada", "joinTokenFile", folder.resolve("deleted.token"));
        awaitTrouble(ada, "there is no such file");

        OwnerKey gone = installOldPassport(ada.node());
        Eventually.until(() -> ada.node().troubles().reason(Trouble.ENROLMENT).isEmpty());
        assertEquals(List.of(issuer.node().publicKey(), gone.publicKey()), issuers(file("ada", "passport")));
    }
}

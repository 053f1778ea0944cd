package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.testing.CommandRun.at;
import static io.murmur.sidecar.testing.TestSwarm.awaitTrouble;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real agents enrol in a swarm that requires passports, driven through the command line. */
class EnrolmentIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Path folder;
    private final TestAuthority authority;
    private String topology = "{}";

    EnrolmentIT(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
    }

    private Sidecar start(String name, String setting, Object value) {
        String security = "security: {envelopeMin: 3, admission: passport, %s: '%s'}".formatted(setting, value);
        return swarm.start(swarm.config(topology, authority.settings(name), security));
    }

    private Sidecar startIssuer(String name) {
        Sidecar issuer = start(name, "delegation", authority.file(name, "delegation"));
        authority.sign("delegate", authority.file(name, "request"));
        Eventually.until(() -> Files.exists(authority.file(name, "passport")));
        return issuer;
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
        awaitTrouble(late, Trouble.ENROLMENT, "the join token has no uses left");
        var listed = Json.read(at(issuer, "invite", "list", "--json").assertSuccess(), JoinTokensDocument.class)
                .tokens()
                .getFirst();
        assertEquals(2, listed.used());
        assertNull(listed.token());
        at(issuer, "invite", "delete", listed.id()).assertSuccess();
        awaitTrouble(late, Trouble.ENROLMENT, "was deleted");
        assertNull(issuer.node().view().roster().find(late.node().self().id()));

        authority.sign("revoke", authority.file("issuer", "passport"));
        String revocation = authority.file("issuer", "revocation").toString();
        Eventually.until(() ->
                IssuerDirectory.delegationOf(bob.node(), issuer.node().self().id()) != null);
        assertTrue(at(bob, "revoke", revocation).err().contains("repeat with --force"));
        at(bob, "revoke", revocation, "--force").assertSuccess();
        Eventually.until(
                () -> bob.node()
                        .troubles()
                        .reason(Trouble.ADMISSION)
                        .endsWith(
                                "the issuer of its passport is revoked. To enrol it at another, give it a valid join token in security.joinTokenFile"));
        awaitTrouble(bob, Trouble.ENROLMENT, "cannot enrol");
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
        Path passport = authority.file(remote.self().name(), "passport");
        OwnerKey gone = installOldPassport(remote);
        List<Bytes> expected = List.of(issuer.node().publicKey(), gone.publicKey());
        Eventually.until(() -> issuers(passport).equals(expected));
    }

    /** Gives an agent a passport that is due for renewal. Returns the key of its issuer, which does not run. */
    private OwnerKey installOldPassport(Node agent) throws IOException {
        OwnerKey signer = SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key"));
        OwnerKey gone = TestIssuer.newKey();
        Delegation delegation = new Authority(signer, InstantSource.system(), new SecureRandom())
                .delegate(gone.publicKey(), "fleet", Duration.ofDays(100), Duration.ofDays(30));
        long longAgo = Instant.now().minus(Duration.ofDays(20)).toEpochMilli();
        String name = agent.self().name();
        SwarmFile.CREDENTIAL.replace(
                authority.file(name, "passport"),
                Credential.issue(gone, delegation, agent.publicKey(), name, List.of(), longAgo));
        return gone;
    }

    private static List<Bytes> issuers(Path passport) throws IOException {
        return SwarmFile.CREDENTIAL.read(passport).issuers();
    }

    @Test
    @Tag("slow")
    void anAgentRenewsAtAnIssuerThatItFindsInTheSwarm() throws IOException {
        Sidecar issuer = startIssuer("issuer");
        Sidecar ada = start("ada", "joinTokenFile", folder.resolve("deleted.token"));
        awaitTrouble(ada, Trouble.ENROLMENT, "there is no such file");

        OwnerKey gone = installOldPassport(ada.node());
        Eventually.until(() -> ada.node().troubles().reason(Trouble.ENROLMENT).isEmpty());
        assertEquals(List.of(issuer.node().publicKey(), gone.publicKey()), issuers(authority.file("ada", "passport")));
    }
}

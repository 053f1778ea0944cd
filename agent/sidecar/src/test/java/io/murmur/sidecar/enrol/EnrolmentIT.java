package io.murmur.sidecar.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.authority.Authority;
import io.murmur.sidecar.authority.Credential;
import io.murmur.sidecar.authority.Delegation;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.enrol.JoinTokenDocuments.JoinTokensDocument;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real agents enrol in a swarm that requires passports, driven through the command line. */
class EnrolmentIT {
    private final TestSwarm swarm = new TestSwarm();
    private final Path folder;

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
        return swarm.start("""
                {agent: {name: %s}, store: {dataDir: '%s'},
                 security: {authority: '%s', envelopeMin: 3, admission: passport, passport: '%s', %s: '%s'}}""".formatted(
                name, folder.resolve(name), folder.resolve("authority.pub"), file(name, "passport"), setting, value));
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
        at(bob, "revoke", file("issuer", "revocation").toString()).assertSuccess();
        awaitTrouble(bob, "cannot enrol");
        Eventually.until(() -> bob.node().view().roster().live() == 1);
    }

    @Test
    void anAgentRenewsAtAnIssuerThatItFindsInTheSwarm() throws IOException {
        Sidecar issuer = startIssuer("issuer");
        OwnerKey authority = SwarmFile.AUTHORITY_KEY.read(folder.resolve("authority.key"));
        OwnerKey gone = TestIssuer.newKey();
        Delegation delegation = new Authority(authority, InstantSource.system(), new SecureRandom())
                .delegate(gone.publicKey(), "fleet", Duration.ofDays(100), Duration.ofDays(30));
        Sidecar ada = start("ada", "joinTokenFile", folder.resolve("deleted.token"));
        awaitTrouble(ada, "there is no such file");

        long longAgo = Instant.now().minus(Duration.ofDays(20)).toEpochMilli();
        Credential old = Credential.issue(gone, delegation, ada.node().publicKey(), "ada", List.of(), longAgo);
        SwarmFile.CREDENTIAL.replace(file("ada", "passport"), old);
        Eventually.until(() -> ada.node().troubles().reason(Trouble.ENROLMENT).isEmpty());
        assertEquals(
                List.of(issuer.node().publicKey(), gone.publicKey()),
                SwarmFile.CREDENTIAL.read(file("ada", "passport")).issuers());
    }
}

package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.denied;
import static io.murmur.sidecar.feature.enrol.TestIssuer.granted;
import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an issuer grants and denies. */
class IssuerTest {
    private final TestIssuer.World world = new TestIssuer.World();
    private final OwnerKey agent = newKey();
    private final Path folder;
    private final TestIssuer issuer;

    IssuerTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.issuer = new TestIssuer(world, folder);
    }

    private Credential enrolled() throws IOException {
        return granted(issuer.enrol(agent, issuer.invite(1)));
    }

    @Test
    void aTokenBuysAValidPassportWithoutAVote() throws IOException {
        Credential credential = enrolled();
        assertNull(world.trust.validate(credential));
        assertEquals(agent.publicKey(), credential.passport().key());
        assertEquals("fleet", credential.passport().principal());
        assertFalse(credential.passport().votes());
        world.advanceDays(30);
        assertEquals(Passport.ValidationError.EXPIRED, world.trust.validate(credential));
    }

    @Test
    void usesSurviveARestartAndARetryTakesNone() throws IOException {
        JoinToken token = issuer.invite(2);
        granted(issuer.enrol(agent, token));
        issuer.restart();
        granted(issuer.enrol(agent, token));
        granted(issuer.enrol(newKey(), token));
        issuer.restart();
        assertEquals(Denial.EXHAUSTED_TOKEN, denied(issuer.enrol(newKey(), token)));
        granted(issuer.enrol(agent, token));
        assertEquals(List.of(Refusal.JOIN_TOKEN), issuer.refusals);
        assertEquals(2, issuer.enrolled.stream().map(Enrollee::id).distinct().count());
    }

    private Path file(JoinToken token) {
        return issuer.tokenDirectory.resolve(Encodings.hex(token.id()) + ".token");
    }

    @Test
    void aUseThatACrashCutShortIsOverwritten() throws IOException {
        JoinToken token = issuer.invite(1);
        Files.write(file(token), new byte[3], StandardOpenOption.APPEND);
        issuer.restart();
        granted(issuer.enrol(agent, token));
        issuer.restart();
        granted(issuer.enrol(agent, token));
        assertEquals(Denial.EXHAUSTED_TOKEN, denied(issuer.enrol(newKey(), token)));
    }

    @Test
    void noPassportIsIssuedUnlessTheUseIsOnDisk() throws IOException {
        JoinToken token = issuer.invite(1);
        Files.delete(file(token));
        assertEquals(Denial.DISK, denied(issuer.enrol(agent, token)));
        assertEquals(Denial.DISK, denied(issuer.enrol(agent, token)), "nor on a retry");
    }

    @Test
    void unknownDeletedDamagedAndExpiredTokensAreDenied() throws IOException {
        assertEquals(Denial.UNKNOWN_TOKEN, denied(issuer.enrol(agent, new TestIssuer(world, folder).invite(1))));
        JoinToken deleted = issuer.invite(1);
        JoinToken damaged = issuer.invite(1);
        JoinToken expired = issuer.invite(1);
        assertNotNull(issuer.tokens.delete(deleted.id(), world.clock.millis()));
        Files.write(file(damaged), Arrays.copyOf(Files.readAllBytes(file(damaged)), 20));
        issuer.restart();
        assertEquals(Denial.DELETED_TOKEN, denied(issuer.enrol(agent, deleted)));
        assertEquals(Denial.UNKNOWN_TOKEN, denied(issuer.enrol(agent, damaged)));
        world.advanceDays(1);
        assertEquals(Denial.EXPIRED_TOKEN, denied(issuer.enrol(agent, expired)));
    }

    @Test
    void anObservedRequestEnrolsNoOtherKey() throws IOException {
        EnrolmentRequest seen = EnrolmentRequest.of(7, world.trust.authority(), agent, "ada", issuer.invite(2));
        OwnerKey other = newKey();
        EnrolmentRequest copy = new EnrolmentRequest(
                7, seen.authority(), other.publicKey(), "ada", null, seen.token(), seen.tokenSignature(), Bytes.NONE);
        EnrolmentRequest signed = new EnrolmentRequest(
                7,
                seen.authority(),
                other.publicKey(),
                "ada",
                null,
                seen.token(),
                seen.tokenSignature(),
                other.sign(copy.subject()));
        assertEquals(Denial.UNKNOWN_TOKEN, denied(issuer.respond(signed)));
    }

    @Test
    void everyChangedOrTruncatedRequestIsRefusedWithAReason() throws IOException {
        Bytes request = EnrolmentRequest.of(7, world.trust.authority(), agent, "ada", issuer.invite(1))
                .encode();
        for (int at = 0; at < request.length(); at++) {
            byte[] changed = request.toArray();
            changed[at] ^= (byte) (1 << (at % 8));
            assertFalse(
                    issuer.issuer.respond(TestIssuer.SOURCE, Bytes.of(changed)) instanceof EnrolmentResponse.Granted,
                    "byte " + at);
            assertNull(issuer.issuer.respond(TestIssuer.SOURCE, request.part(0, at)), "length " + at);
        }
        assertEquals(2 * request.length(), issuer.refusals.size());
        assertEquals(0, issuer.tokens.list().getFirst().used());
    }

    @Test
    void theStoreIsBoundedAndExpiredTokensMakeRoom() throws IOException {
        issuer.invite(JoinTokens.USES_MAX);
        assertNull(issuer.tokens.add(
                new TokenTerms(newKey().publicKey(), issuer.tokens.authorityId(), Long.MAX_VALUE, 1, false),
                world.clock.millis()));
        world.advanceDays(1);
        JoinToken next = issuer.invite(1);
        issuer.restart();
        assertEquals(next.id(), issuer.tokens.list().getLast().id());
    }

    @Test
    void anyIssuerOfThePrincipalRenewsUntilTheGraceEnds() throws IOException {
        Credential first = enrolled();
        TestIssuer other = new TestIssuer(world, folder);
        world.advanceDays(36);
        assertNull(world.trust.validate(granted(other.renew(agent, first))));
        assertEquals(Denial.INVALID_PASSPORT, denied(other.renew(newKey(), first)), "only for its holder");
        other.delegate("another team", 365);
        assertEquals(Denial.INVALID_PASSPORT, denied(other.renew(agent, first)));
        world.advanceDays(1);
        assertEquals(Denial.EXPIRED_PASSPORT, denied(issuer.renew(agent, first)));
    }

    @Test
    void passportsOfTheAuthorityAndOfAnotherSwarmAreNotRenewed() throws IOException {
        Passport direct = world.authority.issue(PassportRequest.of(agent, "ada"), "fleet", 0, Duration.ofDays(1));
        assertEquals(Denial.INVALID_PASSPORT, denied(issuer.renew(agent, Credential.of(direct))));
        TestIssuer foreign = new TestIssuer(new TestIssuer.World(), folder);
        assertEquals(
                Denial.INVALID_PASSPORT, denied(issuer.renew(agent, granted(foreign.enrol(agent, foreign.invite(1))))));
    }

    @Test
    void aRevokedAgentNeitherRenewsNorEnrols() throws IOException {
        Credential first = enrolled();
        world.revoked.add(agent.publicKey());
        assertEquals(Denial.REVOKED, denied(issuer.renew(agent, first)));
        assertEquals(Denial.REVOKED, denied(issuer.enrol(agent, issuer.invite(1))));
    }

    @Test
    void renewingElsewhereDoesNotEscapeTheRevocationOfAnIssuer() throws IOException {
        Credential credential = enrolled();
        List<TestIssuer> others = List.of(new TestIssuer(world, folder), new TestIssuer(world, folder));
        for (int renewal = 0; renewal < 12; renewal++) {
            world.advanceDays(1);
            credential = granted(others.get(renewal % 2).renew(agent, credential));
        }
        world.revoked.add(issuer.key.publicKey());
        world.advanceDays(1);
        assertEquals(Denial.REVOKED, denied(others.getFirst().renew(agent, credential)));
        assertEquals(Denial.NO_DELEGATION, denied(issuer.enrol(agent, issuer.invite(1))));
    }

    @Test
    void passportsEndWithTheDelegation() throws IOException {
        issuer.delegate("fleet", 10);
        assertTrue(issuer.troubles.reason(Trouble.DELEGATION).contains("expires at 2030-01-11T00:00:00Z"));
        Credential credential = enrolled();
        world.advanceDays(5);
        assertEquals(Denial.DELEGATION_ENDS, denied(issuer.renew(agent, credential)));
        world.advanceDays(5);
        assertEquals(Passport.ValidationError.EXPIRED, world.trust.validate(credential));
        assertEquals(Denial.NO_DELEGATION, denied(issuer.renew(agent, credential)));
        issuer.delegate("fleet", 365);
        assertEquals("", issuer.troubles.reason(Trouble.DELEGATION));
        granted(issuer.renew(agent, credential));
    }

    @Test
    void anInvalidDelegationFileIsReportedAndThePreviousOneStaysInForce() throws IOException {
        Files.copy(
                new TestIssuer(world, folder).delegationFile,
                issuer.delegationFile,
                StandardCopyOption.REPLACE_EXISTING);
        issuer.delegation.poll();
        assertTrue(issuer.troubles.reason(Trouble.DELEGATION).contains("is for another agent"));
        SwarmFile.DELEGATION.replace(
                issuer.delegationFile,
                new TestIssuer.World()
                        .authority.delegate(issuer.key.publicKey(), "fleet", Duration.ofDays(99), Duration.ofDays(30)));
        issuer.delegation.poll();
        assertTrue(issuer.troubles.reason(Trouble.DELEGATION).contains("is not signed by the key"));
        assertNull(world.trust.validate(enrolled()));
    }
}

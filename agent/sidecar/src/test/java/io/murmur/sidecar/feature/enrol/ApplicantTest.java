package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.authority.PassportFile;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent enrols and renews. */
class ApplicantTest extends ApplicantFixture {
    ApplicantTest(@TempDir Path folder) throws IOException {
        super(folder);
    }

    @Test
    void aPassportNeverComesWithinAWeekOfItsEnd() throws IOException {
        run(1);
        for (int day = 0; day < 300; day++) {
            world.advanceDays(1);
            assertTrue(saved().passport().untilMillis() - world.clock.millis()
                    > Duration.ofDays(7).toMillis());
            run(SETTLED);
        }
        assertTrue(requests <= 31, requests + " requests");
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void withoutATokenAnAgentOnlyRenews() throws IOException {
        invited = false;
        run(5);
        assertEquals(0, requests);
        SwarmFile.CREDENTIAL.replace(file, TestIssuer.granted(issuers.getFirst().enrol(key, token)));
        world.advanceDays(14);
        run(SETTLED);
        assertEquals(world.clock.millis(), saved().issuedMillis());
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anotherIssuerRenewsWhenTheFirstIsDown() throws IOException {
        run(1);
        down.add(issuers.getFirst());
        world.advanceDays(14);
        run(SETTLED);
        assertEquals(
                List.of(
                        issuers.getLast().key.publicKey(),
                        issuers.getFirst().key.publicKey()),
                saved().issuers());
    }

    @Test
    void aFailingRenewalBacksOffAndBecomesATroubleAtHalfOfTheLifetime() {
        run(1);
        down.addAll(issuers);
        world.advanceDays(14);
        run(3_600);
        assertTrue(requests < 20, requests + " requests");
        assertEquals(List.of(), troubles.active());
        world.advanceDays(1);
        run(900);
        assertTrouble("cannot renew the passport: the issuer at");
        down.clear();
        run(900);
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anAgentExplainsADenialAndEnrolsOnceItHasAValidToken() throws IOException {
        world.advanceDays(1);
        run(1);
        assertTrouble("cannot enrol: the issuer at 127.0.0.1:1 refused: the join token has expired");
        token = issuers.getFirst().invite(1);
        run(2);
        assertNull(world.trust.validate(saved()));
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anAgentWithTheWrongAuthorityKeyTakesNoUseOfTheToken() {
        Trust other = new TestIssuer.World().trust;
        Applicant mistaken = new Applicant(
                key,
                "ada",
                new PassportFile(file, other.authorities(), null),
                other,
                troubles,
                new Network(),
                new Random(1));
        mistaken.tick();
        mistaken.receive(inFlight.remove());

        assertTrouble("refused: the agent and the issuer have different keys in security.authority");
        assertEquals(0, issuers.getFirst().tokens.list().getFirst().used());
    }

    @Test
    void anAgentWhoseIssuerIsRevokedEnrolsAgainWithANewToken() throws IOException {
        run(1);
        world.revoked.add(issuers.getFirst().key.publicKey());
        run(5);
        assertTrouble("cannot enrol");
        token = new JoinToken(issuers.getLast().invite(1).key(), new HostPort("127.0.0.1", 2));
        run(10); // the third attempt is retried after up to 6 s
        assertEquals(List.of(issuers.getLast().key.publicKey()), saved().issuers());
    }

    @Test
    void aRevokedAgentIsToldToTakeANewIdentityAndAsksNoIssuer() {
        run(1);
        world.revoked.add(key.publicKey());
        int before = requests;
        run(10);
        assertTrouble("empty its data directory");
        assertEquals(before, requests);
    }

    @Test
    void aPassportOfTheAuthorityIsNeverReplaced() throws IOException {
        Passport voter = world.authority.issue(PassportRequest.of(key, "ada"), "ops", 1, Duration.ofDays(1));
        applicant.tick();
        SwarmFile.PASSPORT.replace(file, voter);
        run(10);
        world.advanceDays(100);
        run(SETTLED);
        assertEquals(voter, saved().passport());
    }

    @Test
    void anEnrolledAgentStaysAdmittedWithoutCareAfterItBecomesAVoter() throws IOException {
        run(5);
        invited = false;
        Passport voter = world.authority.issue(PassportRequest.of(key, "ada"), "ops", 1, Duration.ofDays(30));
        SwarmFile.PASSPORT.replace(file, voter);
        restart();
        assertEquals(voter, own.poll());
        for (int day = 0; day < 100; day += 5) {
            world.advanceDays(5);
            run(SETTLED);
            assertAdmitted();
            assertTrue(own.secondsLeft() > OwnPassport.RENEWAL_WINDOW.toSeconds(), "no alert");
            assertEquals(List.of(), troubles.active());
        }
        assertEquals(voter, saved().passport());
    }

    @Test
    void aShortStepOfAllClocksCausesNoRenewal() {
        run(5);
        world.advanceDays(15);
        run(10);
        world.advanceDays(-15);
        run(SETTLED);
        assertEquals(1, requests);
        assertAdmitted();
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 35, 90, 400, -1, -15, -60})
    void aStepOfAllClocksLeavesTheAgentAdmittedOnceTheyAreRightEvenWithoutAnIssuer(int days) throws IOException {
        allowReturn();
        run(5);
        invited = false;
        for (int step = 0; step < (days < 0 ? 2 : 1); step++) {
            world.advanceDays(days);
            run(2 * SETTLED);
        }
        world.advanceDays(days < 0 ? -2 * days : -days);
        down.addAll(issuers);
        assertAdmitted();
        restart();
        assertAdmitted();
        down.clear();
        run(SETTLED);
        assertAdmitted();
        assertNull(world.trust.validate(saved()));
        assertEquals(List.of(), troubles.active());
        int settled = requests;
        run(600);
        assertEquals(settled, requests);
    }

    @Test
    void passportsThatAreAllAheadOfTheClockAreRenewed() throws IOException {
        run(5);
        invited = false;
        for (int step = 0; step < 2; step++) {
            world.advanceDays(15);
            run(SETTLED);
        }
        world.advanceDays(-30);
        run(5);
        assertAdmitted();
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 29, 400, -1, -15})
    void anAgentWhoseOwnClockIsWrongBacksOffAndRecovers(int days) {
        run(5);
        invited = false;
        skew = Duration.ofDays(days);
        run(600);
        assertTrue(requests < 50, requests + " requests");
        assertTrouble("cannot renew");
        skew = Duration.ZERO;
        run(5);
        assertAdmitted();
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anAgentThatWasOffReturnsAcrossAKeyRotationThroughAnAgentThatIsNoLongerAnIssuer() throws IOException {
        allowReturn();
        issuers.getFirst().delegate("fleet", 60);
        run(5);
        invited = false;
        world.advanceDays(90);
        issuers.getLast().keys = TestIssuer.newKeys();
        issuers.getFirst().listed = List.of(address(2));
        listed = List.of();
        contacts = List.of(address(1));
        restart();
        run(1);
        assertAdmitted();
        assertEquals(issuers.getLast().keys.encoded(), keys);
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anAgentWithAValidPassportAsksForKeysWhenItStartsAndWhileItIsCutOff() {
        allowReturn();
        listed = List.of(address(1));
        run(5);
        world.advanceDays(1);
        issuers.getFirst().keys = TestIssuer.newKeys();
        restart();
        run(600);
        assertEquals(issuers.getFirst().keys.encoded(), keys);
        assertEquals(2, requests);

        issuers.getFirst().keys = TestIssuer.newKeys();
        cutOff = true;
        run(600);
        assertEquals(issuers.getFirst().keys.encoded(), keys);
        assertTrue(requests < 20, requests + " requests");
    }

    @Test
    void neitherAReplayedResponseNorARevokedIssuerChangesTheKeys() {
        allowReturn();
        listed = List.of(address(1));
        run(5);
        cutOff = true;
        while (datagrams.isEmpty()) {
            applicant.tick();
        }
        Bytes old = datagrams.remove();
        issuers.getFirst().keys = TestIssuer.newKeys();
        run(SETTLED);
        applicant.receive(TestIssuer.SOURCE, old);
        assertEquals(issuers.getFirst().keys.encoded(), keys);

        listed = List.of(address(2));
        while (datagrams.isEmpty()) {
            applicant.tick();
        }
        world.revoked.add(issuers.getLast().key.publicKey());
        applicant.receive(TestIssuer.SOURCE, datagrams.remove());
        assertEquals(issuers.getFirst().keys.encoded(), keys);
    }

    @Test
    void aPassportIsRenewedOnceAsSoonAsAnIssuerHasTheNewAuthority() throws IOException {
        run(5);
        OwnerKey next = newKey();
        Bytes former = world.trust.authority();
        world.trust.authorities().set(List.of(next.publicKey(), former));
        Credential first = saved();
        run(SETTLED);
        assertEquals(first, saved());
        TestIssuer issuer = issuers.getLast();
        SwarmFile.DELEGATION.replace(
                issuer.delegationFile,
                new Authority(next, world.clock, new SecureRandom())
                        .delegate(issuer.key.publicKey(), "fleet", Duration.ofDays(20), Duration.ofDays(14)));
        issuer.delegation.poll();
        run(SETTLED);
        world.trust.authorities().set(List.of(next.publicKey()));
        assertAdmitted();
        assertTrue(requests < 15, requests + " requests");
    }

    @Test
    void aTokenThatDeliversKeysEnrolsAnAgentWithTheFormerKey() throws IOException {
        token = issuers.getFirst().inviteWithKeys(1);
        issuers.getFirst().keys = TestIssuer.newKeys();
        run(1);
        assertAdmitted();
        assertEquals(issuers.getFirst().keys.encoded(), keys);
    }

    @Test
    void aGrantThatArrivesAfterARetryEnrolsTheAgentOnce() throws IOException {
        token = issuers.getFirst().inviteWithKeys(1);
        while (datagrams.size() < 2) {
            applicant.tick();
        }
        applicant.receive(TestIssuer.SOURCE, datagrams.remove());
        assertAdmitted();
        assertFalse(applicant.expects(datagrams.remove()));
    }

    @Test
    void aLapsedPassportIsReplacedWithATokenUnlessItsReturnIsAllowed() throws IOException {
        run(5);
        world.advanceDays(37);
        run(1);
        assertTrouble("expired too long ago");
        token = issuers.getFirst().invite(1);
        run(10);
        assertAdmitted();
    }

    @Test
    void aFileThatIsNoPassportIsNotOverwritten() throws IOException {
        Files.writeString(file, "notes");
        run(10);
        assertEquals("notes", Files.readString(file));
        assertTrouble("contains no murmur passport");
        assertTrouble("delete it");
    }

    @Test
    void anEmptyFileIsReplaced() throws IOException {
        Files.writeString(file, "");
        run(10);
        assertTrue(saved().passport().untilMillis() > world.clock.millis());
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void aPassportForAnotherAgentOrFromAnotherSwarmIsNotSaved(@TempDir Path folder) throws IOException {
        TestIssuer foreign = new TestIssuer(new TestIssuer.World(), folder);
        TestIssuer own = issuers.getFirst();
        for (EnrolmentResponse wrong :
                List.of(foreign.enrol(key, foreign.invite(1)), own.enrol(newKey(), own.invite(1)))) {
            while (inFlight.isEmpty()) {
                applicant.tick();
            }
            applicant.receive(new EnrolmentResponse.Granted(inFlight.remove().nonce(), TestIssuer.granted(wrong)));
            assertFalse(Files.exists(file));
            assertTrouble("is not for this agent");
        }
    }

    @Test
    void anAgentThatHasJustEnrolledHasTimeToJoinBeforeItDoubtsItsKeys() {
        deliversKeys = true;
        cutOff = true;
        run(15);
        assertEquals(1, requests);
        run(10);
        assertTrue(requests > 1);
    }
}

package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.Passport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent enrols and renews at real issuers, over a network that the test controls. */
class ApplicantTest {
    /** Outlasts the wait after a step of the clock, and a retry. */
    private static final int SETTLED = 4 * Applicant.STEP_TICKS;

    private final TestIssuer.World world = new TestIssuer.World();
    private final OwnerKey key = newKey();
    private final Troubles troubles = new Troubles();
    private final List<TestIssuer> issuers;
    private final Set<TestIssuer> down = new HashSet<>();
    private final Queue<EnrolmentResponse> inFlight = new ArrayDeque<>();
    private final Path file;
    private final Queue<Bytes> datagrams = new ArrayDeque<>();
    private final InstantSource clock;
    private final Trust trust;
    private Applicant applicant;
    private OwnPassport own;
    private Duration skew = Duration.ZERO;
    private List<Address> listed = List.of(address(1), address(2));
    private List<Address> contacts = List.of();
    private List<String> keys = world.keys.encoded();
    private boolean deliversKeys;
    private boolean cutOff;
    private JoinToken token;
    private boolean invited = true;
    private int requests;

    ApplicantTest(@TempDir Path folder) throws IOException {
        issuers = List.of(new TestIssuer(world, folder), new TestIssuer(world, folder));
        token = issuers.getFirst().invite(1);
        file = folder.resolve("agent.passport");
        clock = () -> world.clock.instant().plus(skew);
        trust = new Trust(world.trust.authorities(), world.trust.revoked(), world.trust.signatures(), clock);
        applicant = new Applicant(key, "ada", file, trust, troubles, new Network(), new Random(1));
        own = new OwnPassport(file, trust.authorities(), key.publicKey(), true, new Troubles(), clock);
    }

    private void restart() {
        applicant = new Applicant(key, "ada", file, trust, troubles, new Network(), new Random(1));
        own = new OwnPassport(file, trust.authorities(), key.publicKey(), invited, troubles, clock);
    }

    private static Address address(int port) {
        return new Address(0, TestIssuer.SOURCE.low(), port);
    }

    private void allowReturn() {
        deliversKeys = true;
        world.returnWithin = Duration.ofDays(365);
        issuers.forEach(TestIssuer::restart);
    }

    /** Asserts that the agent would greet with a passport that is valid now. */
    private void assertAdmitted() {
        var _ = own.poll();
        assertNull(world.trust.validate(Objects.requireNonNull(own.loaded())));
    }

    /** The issuers have the ports 1 and 2. */
    private final class Network implements Applicant.Environment {
        @Override
        public boolean enrols() {
            return invited;
        }

        @Override
        public JoinToken token() throws IOException {
            if (!invited) {
                throw new IOException("no token");
            }
            return token;
        }

        @Override
        public @Nullable Credential issueOwn() {
            return null;
        }

        @Override
        public List<Address> issuersFor(Credential credential) {
            return listed;
        }

        @Override
        public List<Address> contacts() {
            return contacts;
        }

        @Override
        public boolean deliversKeys() {
            return deliversKeys;
        }

        @Override
        public boolean isCutOff() {
            return cutOff;
        }

        @Override
        public boolean adopt(Grant grant) {
            boolean changed = !keys.equals(grant.keys());
            keys = grant.keys();
            return changed;
        }

        @Override
        public void send(Address to, JoinRequest request) {
            requests++;
            TestIssuer issuer = issuers.get(to.port() - 1);
            Bytes response = down.contains(issuer) ? null : issuer.deliver(request.encode());
            if (response != null) {
                datagrams.add(response);
            }
        }

        @Override
        public void send(Address to, EnrolmentRequest request) {
            requests++;
            TestIssuer issuer = issuers.get(to.port() - 1);
            if (!down.contains(issuer) && issuer.keys.encoded().equals(keys)) {
                inFlight.add(issuer.respond(request));
            }
        }
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            applicant.tick();
            while (!inFlight.isEmpty()) {
                applicant.receive(inFlight.remove());
            }
            while (!datagrams.isEmpty()) {
                applicant.receive(TestIssuer.SOURCE, datagrams.remove());
            }
        }
    }

    private Credential saved() throws IOException {
        return SwarmFile.CREDENTIAL.read(file);
    }

    private void assertTrouble(String part) {
        String reason = troubles.reason(Trouble.ENROLMENT);
        assertTrue(reason.contains(part), reason);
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
        Applicant mistaken =
                new Applicant(key, "ada", file, new TestIssuer.World().trust, troubles, new Network(), new Random(1));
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
}

package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.Passport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent enrols and renews at real issuers, over a network that the test controls. */
class ApplicantTest {
    private final TestIssuer.World world = new TestIssuer.World();
    private final OwnerKey key = newKey();
    private final Troubles troubles = new Troubles();
    private final List<TestIssuer> issuers;
    private final Set<TestIssuer> down = new HashSet<>();
    private final Queue<EnrolmentResponse> inFlight = new ArrayDeque<>();
    private final Path file;
    private final Applicant applicant;
    private JoinToken token;
    private boolean invited = true;
    private int requests;

    ApplicantTest(@TempDir Path folder) throws IOException {
        issuers = List.of(new TestIssuer(world, folder), new TestIssuer(world, folder));
        token = issuers.getFirst().invite(1);
        file = folder.resolve("agent.passport");
        applicant = new Applicant(key, "ada", file, world.trust, troubles, new Network(), new Random(1));
    }

    /** The issuers have the ports 1 and 2. */
    private final class Network implements Applicant.Environment {
        @Override
        public boolean enrols() {
            return invited;
        }

        @Override
        public JoinToken token() {
            return token;
        }

        @Override
        public @Nullable Credential issueOwn() {
            return null;
        }

        @Override
        public List<Address> issuersFor(Credential credential) {
            return List.of(new Address(0, 0, 1), new Address(0, 0, 2));
        }

        @Override
        public void send(Address to, EnrolmentRequest request) {
            requests++;
            TestIssuer issuer = issuers.get(to.port() - 1);
            if (!down.contains(issuer)) {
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
            run(5);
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
        run(5);
        assertEquals(world.clock.millis(), saved().issuedMillis());
        assertEquals(List.of(), troubles.active());
    }

    @Test
    void anotherIssuerRenewsWhenTheFirstIsDown() throws IOException {
        run(1);
        down.add(issuers.getFirst());
        world.advanceDays(14);
        run(10);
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
        run(10);
        assertEquals(voter, saved().passport());
        assertEquals(1, requests);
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

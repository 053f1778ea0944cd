package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.authority.PassportFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Path;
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

/** An applicant, two real issuers, and a network that the test controls. */
abstract class ApplicantFixture {
    /** Outlasts the wait after a step of the clock, and a retry. */
    static final int SETTLED = 4 * Applicant.STEP_TICKS;

    final TestIssuer.World world = new TestIssuer.World();
    final OwnerKey key = newKey();
    final Troubles troubles = new Troubles();
    final List<TestIssuer> issuers;
    final Set<TestIssuer> down = new HashSet<>();
    final Queue<EnrolmentResponse> inFlight = new ArrayDeque<>();
    final Path file;
    final Queue<Bytes> datagrams = new ArrayDeque<>();
    final InstantSource clock;
    final Trust trust;
    Applicant applicant;
    OwnPassport own;
    Duration skew = Duration.ZERO;
    List<Address> listed = List.of(address(1), address(2));
    List<Address> contacts = List.of();
    List<String> keys = world.keys.encoded();
    boolean deliversKeys;
    boolean cutOff;
    JoinToken token;
    boolean invited = true;
    int requests;

    ApplicantFixture(Path folder) throws IOException {
        issuers = List.of(new TestIssuer(world, folder), new TestIssuer(world, folder));
        token = issuers.getFirst().invite(1);
        file = folder.resolve("agent.passport");
        clock = () -> world.clock.instant().plus(skew);
        trust = new Trust(world.trust.authorities(), world.trust.revoked(), world.trust.signatures(), clock);
        applicant = new Applicant(
                key,
                "ada",
                new PassportFile(file, trust.authorities(), null),
                trust,
                troubles,
                new Network(),
                new Random(1));
        own = new OwnPassport(
                new PassportFile(file, trust.authorities(), null),
                trust.authorities(),
                key.publicKey(),
                true,
                new Troubles(),
                clock);
    }

    void restart() {
        applicant = new Applicant(
                key,
                "ada",
                new PassportFile(file, trust.authorities(), null),
                trust,
                troubles,
                new Network(),
                new Random(1));
        own = new OwnPassport(
                new PassportFile(file, trust.authorities(), null),
                trust.authorities(),
                key.publicKey(),
                invited,
                troubles,
                clock);
    }

    static Address address(int port) {
        return new Address(0, TestIssuer.SOURCE.low(), port);
    }

    void allowReturn() {
        deliversKeys = true;
        world.returnWithin = Duration.ofDays(365);
        issuers.forEach(TestIssuer::restart);
    }

    /** Asserts that the agent would greet with a passport that is valid now. */
    void assertAdmitted() {
        var _ = own.poll();
        assertNull(world.trust.validate(Objects.requireNonNull(own.loaded())));
    }

    /** The issuers have the ports 1 and 2. */
    final class Network implements Applicant.Environment {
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

    void run(int seconds) {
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

    Credential saved() throws IOException {
        return SwarmFile.CREDENTIAL.read(file);
    }

    void assertTrouble(String part) {
        String reason = troubles.reason(Trouble.ENROLMENT);
        assertTrue(reason.contains(part), reason);
    }
}

package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.enrol.JoinException.Reason;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client of {@code murmur join}, against real issuers behind loopback sockets. */
class JoiningTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final TestIssuer.World world = new TestIssuer.World();
    private final OwnerKey agent = newKey();
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private final Path folder;
    private final TestIssuer issuer;
    private final HostPort address;

    JoiningTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        issuer = new TestIssuer(world, folder);
        address = serve(issuer::deliver);
    }

    private HostPort serve(Function<Bytes, @Nullable Bytes> responder) throws IOException {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        sockets.add(socket);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
                    socket.receive(packet);
                    Bytes response = responder.apply(Bytes.copyOf(packet.getData(), 0, packet.getLength()));
                    if (response != null) {
                        packet.setData(response.toArray());
                        socket.send(packet);
                    }
                }
            } catch (IOException closed) {
                return;
            }
        });
        return new HostPort("127.0.0.1", socket.getLocalPort());
    }

    @AfterEach
    void close() {
        sockets.forEach(DatagramSocket::close);
    }

    private Grant join(JoinToken token, InstantSource clock, Duration timeout) throws IOException {
        return new Joining(JoinToken.parse(token.text()), agent, "ada", List.of(), clock, _ -> {}).run(timeout);
    }

    private void assertFails(Reason reason, JoinToken token, InstantSource clock, Duration timeout) {
        JoinException failure = assertThrows(JoinException.class, () -> join(token, clock, timeout));
        assertEquals(reason, failure.reason(), failure.getMessage());
        assertFalse(String.valueOf(failure.getMessage()).contains("\n"));
    }

    @Test
    void aTokenAloneYieldsAllThatAnAgentNeeds() throws IOException {
        HostPort other = new HostPort("127.0.0.1", 9);
        issuer.listed = List.of(Addresses.of(address.resolve()), Addresses.of(other.resolve()));
        Grant grant = join(issuer.inviteWithKeys(1, address), world.clock, LONG);

        assertEquals(world.keys.encoded(), grant.keys());
        assertEquals(world.trust.authority(), grant.authority());
        assertEquals("swarm", grant.swarmId());
        assertTrue(grant.hierarchical());
        assertEquals(List.of(address, other), grant.seeds());
        assertNull(world.trust.validate(grant.credential()));
        assertFalse(grant.toString().contains(grant.keys().getFirst()));
    }

    @Test
    void aDeadTokenEndsEvenAnEndlessWait() throws IOException {
        JoinToken spent = issuer.inviteWithKeys(1, address);
        TestIssuer.granted(issuer.enrol(newKey(), spent));
        assertFails(Reason.SPENT, spent, world.clock, Duration.ZERO);

        JoinToken deleted = issuer.inviteWithKeys(1, address);
        assertNotNull(issuer.tokens.delete(deleted.id(), world.clock.millis()));
        assertFails(Reason.DELETED, deleted, world.clock, Duration.ZERO);

        JoinToken expired = issuer.inviteWithKeys(1, address);
        world.advanceDays(1);
        assertFails(Reason.EXPIRED, expired, world.clock, Duration.ZERO);

        world.revoked.add(agent.publicKey());
        assertFails(Reason.REVOKED, issuer.inviteWithKeys(1, address), world.clock, Duration.ZERO);
        assertFails(Reason.MALFORMED, issuer.invite(1), world.clock, Duration.ZERO);
    }

    @Test
    void aJobWhoseClockWouldMissTheRenewalIsToldSo() throws IOException {
        JoinToken token = JoinToken.of(newKey(), world.trust.authority(), JoinToken.NO_END, List.of(address))
                .asEphemeral();
        assertNotNull(issuer.tokens.add(token.terms(world.trust.authority(), 9), world.clock.millis()));

        InstantSource behind = InstantSource.offset(world.clock, Duration.ofMinutes(-20));
        assertFails(Reason.CLOCK, token, behind, Duration.ofMillis(500));
        assertNotNull(join(token, InstantSource.offset(world.clock, Duration.ofMinutes(-10)), LONG));
    }

    @Tag("slow")
    @Test
    void theEndOfTheWaitNamesItsCause() throws IOException {
        Duration timeout = Duration.ofSeconds(2);
        JoinToken foreign = new TestIssuer(new TestIssuer.World(), folder).inviteWithKeys(1, address);
        assertFails(Reason.OTHER_SWARM, foreign, world.clock, timeout);
        InstantSource ahead = InstantSource.offset(world.clock, Duration.ofDays(15));
        assertFails(Reason.CLOCK, issuer.inviteWithKeys(1, address), ahead, timeout);
        assertEquals(0, issuer.tokens.list().getFirst().used(), "a wrong clock takes no use");

        JoinToken unanswered = issuer.inviteWithKeys(1, serve(_ -> null));
        assertFails(Reason.NO_RESPONSE, unanswered, world.clock, Duration.ofMillis(1));
        assertFails(Reason.EXPIRED, unanswered, ahead, Duration.ofMillis(1));
    }

    @Tag("slow")
    @Test
    void neitherASilentSeedNorAnIssuerThatLearnsTheTokenLateStopsIt() throws IOException {
        TestIssuer unaware = new TestIssuer(world, folder);
        AtomicInteger requests = new AtomicInteger();
        HostPort late = serve(request -> (requests.getAndIncrement() == 0 ? unaware : issuer).deliver(request));
        assertNotNull(join(issuer.inviteWithKeys(1, serve(_ -> null), late), world.clock, LONG));
    }

    @Test
    void anAddressWithoutARouteIsSkippedAndNamed() throws IOException {
        HostPort unroutable = new HostPort("127.0.0.1", 0); // sending fails at once, as without a route
        assertNotNull(join(issuer.inviteWithKeys(1, unroutable, address), world.clock, LONG));

        JoinToken token = issuer.inviteWithKeys(1, unroutable);
        JoinException failure = assertThrows(JoinException.class, () -> join(token, world.clock, Duration.ofMillis(1)));
        assertTrue(String.valueOf(failure.getMessage()).contains("no route to " + unroutable));
    }
}

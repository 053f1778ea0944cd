package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An issuer with a delegation and a token store on disk, under a clock that the test moves. */
final class TestIssuer {
    static final Address SOURCE = Addresses.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));

    /** The authority, the revocations and the time that all agents of a test share. */
    static final class World {
        final Set<Bytes> revoked = new HashSet<>();
        Duration returnWithin = Duration.ZERO;
        final Keyring keys = newKeys();
        String swarmId = "swarm";
        private Instant now = Instant.parse("2030-01-01T00:00:00Z");
        final InstantSource clock = () -> now;
        private final OwnerKey authorityKey = newKey();
        final Authority authority = new Authority(authorityKey, clock, new SecureRandom());
        final Trust trust =
                new Trust(Authorities.of(authorityKey.publicKey()), revoked::contains, new VoteSignatures(), clock);

        void advanceDays(int days) {
            advance(Duration.ofDays(days));
        }

        void advance(Duration time) {
            now = now.plus(time);
        }
    }

    final OwnerKey key;
    final Troubles troubles = new Troubles();
    final List<Refusal> refusals = new ArrayList<>();
    final List<Enrollee> enrolled = new ArrayList<>();
    final Path tokenDirectory;
    final Path delegationFile;
    final OwnDelegation delegation;
    Keyring keys;
    List<Address> listed = List.of();
    Predicate<Credential> mayReturn = _ -> true;
    JoinTokens tokens;
    Issuer issuer;
    private final World world;

    TestIssuer(World world, Path folder) throws IOException {
        this(world, folder, newKey());
    }

    TestIssuer(World world, Path folder, OwnerKey key) throws IOException {
        this.key = key;
        this.world = world;
        keys = world.keys;
        Path own = folder.resolve(Encodings.hex(key.id()));
        tokenDirectory = own.resolve("join-tokens");
        delegationFile = own.resolve("issuer.delegation");
        delegation = new OwnDelegation(List.of(delegationFile), true, key.publicKey(), world.trust, troubles);
        tokens = new JoinTokens(tokenDirectory, key.id(), world.trust::authority);
        issuer = new Issuer(
                key,
                delegation,
                tokens,
                world.trust,
                world.returnWithin,
                refusals::add,
                enrolled::add,
                new IssuerDisk(tokenDirectory, troubles));
        delegate("fleet", 365);
    }

    static OwnerKey newKey() {
        return OwnerKey.generate(new SecureRandom(), new Hasher());
    }

    static Keyring newKeys() {
        return Keyring.of("swarm", List.of(Keyring.generate(new SecureRandom())));
    }

    /** Installs a delegation for passports of 30 days. */
    void delegate(String principal, int days) throws IOException {
        SwarmFile.DELEGATION.replace(
                delegationFile,
                world.authority.delegate(key.publicKey(), principal, Duration.ofDays(days), Duration.ofDays(30)));
        delegation.poll();
    }

    void restart() {
        tokens = new JoinTokens(tokenDirectory, key.id(), world.trust::authority);
        issuer = new Issuer(
                key,
                delegation,
                tokens,
                world.trust,
                world.returnWithin,
                refusals::add,
                enrolled::add,
                new IssuerDisk(tokenDirectory, troubles));
    }

    /** Creates a token that is valid for a day. */
    JoinToken invite(int uses) throws IOException {
        JoinToken token = new JoinToken(newKey(), new HostPort("127.0.0.1", 1));
        long now = world.clock.millis();
        assertNotNull(tokens.add(
                new TokenTerms(
                        token.key().publicKey(),
                        tokens.authorityId(),
                        now + Duration.ofDays(1).toMillis(),
                        uses,
                        false),
                now));
        return token;
    }

    /** Creates a token that delivers keys, and is valid for a day. */
    JoinToken inviteWithKeys(int uses, HostPort... seeds) throws IOException {
        long now = world.clock.millis();
        JoinToken token = JoinToken.of(
                newKey(),
                world.trust.authority(),
                now + Duration.ofDays(1).toMillis(),
                seeds.length == 0 ? List.of(new HostPort("127.0.0.1", 1)) : List.of(seeds));
        assertNotNull(tokens.add(token.terms(world.trust.authority(), uses), now));
        return token;
    }

    /** Responds to a datagram that came without the swarm's key. */
    @Nullable
    Bytes deliver(Bytes request) {
        Config.Swarm swarm = new Config.Swarm(world.swarmId, Config.Topology.HIERARCHICAL);
        Bytes response = new KeyDelivery(
                        key, issuer, world.trust, swarm, world.returnWithin, () -> keys, () -> listed, mayReturn)
                .respond(SOURCE, request);
        assertTrue(response == null || response.length() <= request.length(), "no amplification");
        return response;
    }

    /** Passes a request and its response through their encodings. */
    EnrolmentResponse respond(EnrolmentRequest request) {
        EnrolmentResponse response = issuer.respond(SOURCE, request.encode());
        assertNotNull(response);
        assertTrue(response.encode().length() <= request.encode().length(), "no amplification");
        return Objects.requireNonNull(EnrolmentResponse.read(response.encode()));
    }

    EnrolmentResponse enrol(OwnerKey agent, JoinToken token) {
        return respond(EnrolmentRequest.of(7, world.trust.authority(), agent, "ada", token));
    }

    EnrolmentResponse renew(OwnerKey agent, Credential credential) {
        return respond(EnrolmentRequest.of(7, world.trust.authority(), agent, "ada", credential));
    }

    static Credential granted(EnrolmentResponse response) {
        return assertInstanceOf(EnrolmentResponse.Granted.class, response).credential();
    }

    static Denial denied(EnrolmentResponse response) {
        return assertInstanceOf(EnrolmentResponse.Denied.class, response).denial();
    }
}

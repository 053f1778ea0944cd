package io.murmur.sidecar.feature.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.HostPort;
import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.testing.FuzzTarget;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;

/** A job accepts a gateway's certificate only with the proof that a lasting member made for its key. */
class GatewayProofFuzzProperties extends FuzzTarget {
    /** All is fixed, so that a corpus and its finds stay valid. */
    private static final Instant ISSUED = Instant.parse("2025-01-01T00:00:00Z");

    private static final Duration LIFETIME = Duration.ofDays(36_500);
    private static final OwnerKey AUTHORITY = key(1);
    private static final OwnerKey ISSUER = key(2);
    private static final OwnerKey GATEWAY = key(3);
    private static final DerivedCertificate TLS = DerivedCertificate.of(Bytes.of(key(4).secret()));
    private static final JoinToken TOKEN =
            JoinToken.of(key(5), AUTHORITY.publicKey(), JoinToken.NO_END, List.of(new HostPort("127.0.0.1", 1)));
    private static final Delegation DELEGATION = new Authority(
                    AUTHORITY, InstantSource.fixed(ISSUED), new SecureRandom())
            .delegate(ISSUER.publicKey(), "fleet", LIFETIME, LIFETIME);
    private static final Credential LASTING =
            Credential.issue(ISSUER, DELEGATION, GATEWAY.publicKey(), "ada", List.of(), ISSUED.toEpochMilli());
    private static final byte[] GENUINE = proof(GATEWAY, TLS, LASTING);

    private static OwnerKey key(int number) {
        return OwnerKey.of(
                ByteBuffer.allocate(OwnerKey.SECRET_BYTES).putInt(number).array(), new Hasher());
    }

    private static byte[] proof(OwnerKey sealer, DerivedCertificate tls, Credential credential) {
        Hash subject = new RecordWriter()
                .bytes(DerivedCertificate.publicKeyOf(tls.certificate()))
                .digest(Domain.GATEWAY_KEY, new Hasher());
        return new RecordWriter()
                .bytes(AUTHORITY.publicKey())
                .bytes(Bytes.of(sealer.seal(subject)))
                .bytes(credential.encode())
                .toArray();
    }

    @Override
    protected List<byte[]> seeds() {
        Credential ephemeral = Credential.issueEphemeral(
                ISSUER, DELEGATION, GATEWAY.publicKey(), "ada", 7, System.currentTimeMillis());
        return List.of(
                GENUINE,
                proof(GATEWAY, TLS, ephemeral),
                proof(key(6), TLS, LASTING),
                proof(GATEWAY, DerivedCertificate.of(Bytes.of(key(7).secret())), LASTING));
    }

    @Override
    protected void check(byte[] input) {
        String refusal =
                GatewayCertificate.refusal(TLS.issue(TLS, Bytes.of(input)).certificate(), TOKEN);
        assertEquals(Arrays.equals(GENUINE, input), refusal.isEmpty(), refusal);
    }
}

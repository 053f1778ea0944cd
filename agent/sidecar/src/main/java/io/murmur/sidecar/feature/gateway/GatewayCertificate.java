package io.murmur.sidecar.feature.gateway;

import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A gateway's TLS key, which lasts for one run, and the proof that it belongs to a lasting member. Thread-safe.
 *
 * <pre>
 * proof   the authority's key, the agent's seal of the TLS key, its credential
 * </pre>
 */
public final class GatewayCertificate {
    public static final String PROTOCOL = "TLSv1.3";

    private final OwnerKey owner;
    private final PassportAdmission admission;
    private final DerivedCertificate own;
    final Bytes tlsKey;
    private Bytes certified = Bytes.NONE;
    private @Nullable SslContext context;

    GatewayCertificate(OwnerKey owner, PassportAdmission admission) {
        byte[] secret = new byte[OwnerKey.SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        this.owner = owner;
        this.admission = admission;
        this.own = DerivedCertificate.of(Bytes.of(secret));
        this.tlsKey = DerivedCertificate.publicKeyOf(own.certificate());
    }

    /** Returns the context with the current passport. Without one, only members accept the key. */
    synchronized SslContext context() throws SSLException {
        Bytes credential = admission.credential();
        if (context == null || !credential.equals(certified)) {
            Bytes proof = credential.length() == 0
                    ? Bytes.NONE
                    : new RecordWriter()
                            .bytes(admission.authorities().current())
                            .bytes(Bytes.of(owner.seal(subject(tlsKey))))
                            .bytes(credential)
                            .toBytes();
            context = SslContextBuilder.forServer(
                            own.key(), own.issue(own, proof).certificate())
                    .sslProvider(SslProvider.JDK)
                    .protocols(PROTOCOL)
                    .sessionCacheSize(1) // its tickets are stateless
                    .build();
            certified = credential;
        }
        return context;
    }

    private static Hash subject(Bytes tlsKey) {
        return new RecordWriter().bytes(tlsKey).digest(Domain.GATEWAY_KEY, new Hasher());
    }

    /** Returns why a certificate is not that of a lasting member of a token's swarm, or the empty string. */
    public static String refusal(X509Certificate certificate, JoinToken token) {
        RecordReader from = new RecordReader(DerivedCertificate.proofOf(certificate));
        Bytes authority = from.bytes(OwnerKey.PUBLIC_BYTES);
        Bytes seal = from.bytes(OwnerKey.SEAL_BYTES);
        Credential credential = Credential.read(from.bytes(from.remaining()));
        if (credential == null || !from.isComplete()) {
            return "its certificate has no passport, as when a proxy inspects TLS";
        }
        if (!token.belongsTo(authority)) {
            return "it belongs to another swarm than the token, or the authority was replaced";
        }
        VoteSignatures signatures = new VoteSignatures();
        var error = credential.validate(authority, System.currentTimeMillis(), signatures, new Hasher());
        if (error != null) {
            return "its passport is not valid by this machine's clock: " + Encodings.lower(error);
        }
        Bytes key = credential.passport().key();
        boolean isOwn = key.equals(seal.part(0, OwnerKey.PUBLIC_BYTES))
                && OwnerKey.isSeal(
                        subject(DerivedCertificate.publicKeyOf(certificate)), OwnerKey.idOf(key), seal, signatures);
        return isOwn && !credential.isEphemeral() ? "" : "it is no lasting member";
    }
}

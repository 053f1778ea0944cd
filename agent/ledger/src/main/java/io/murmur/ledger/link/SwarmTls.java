package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.wire.Bytes;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS 1.3 in which both sides prove that they know a swarm secret and, if the swarm requires it, their identity.
 * Neither host names nor a certificate's dates are checked.
 */
public final class SwarmTls {
    private final Certificates certificates;
    private final @Nullable SslContext client;

    public SwarmTls(Supplier<List<Bytes>> secrets, LedgerIdentity identity) {
        this.certificates = new Certificates(secrets, identity);
        this.client = current().isEmpty() ? null : GrpcUtil.buildSslContextForClient(config());
        if (client != null && client.sessionContext() instanceof OpenSslSessionContext sessions) {
            sessions.setSessionCacheEnabled(false);
        }
    }

    /** Returns the context for incoming connections, or null if the swarm has no secret. */
    public @Nullable SslContext forServer() {
        return client == null ? null : GrpcUtil.buildSslContextForServer(config());
    }

    /** Returns the context for outgoing connections, or null if the swarm has no secret. */
    public @Nullable SslContext forClient() {
        return client;
    }

    /** Forces full handshakes. A resumed session would continue under the keys of its first handshake. */
    public void forgetSessions() {
        if (client != null && !(client.sessionContext() instanceof OpenSslSessionContext)) {
            SSLSessionContext sessions = client.sessionContext();
            for (byte[] id : Collections.list(sessions.getIds())) {
                Optional.ofNullable(sessions.getSession(id)).ifPresent(SSLSession::invalidate);
            }
        }
    }

    private GrpcTlsConfig config() {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(new CertificateSource())
                .setTrustManager(new CertificateVerifier())
                .setMutualTls(true)
                .setProtocols("TLSv1.3")
                .setSslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                .build();
    }

    /**
     * Checks the secrets and all peers again. If connections must be reopened, returns the addresses that are exempt.
     */
    public Optional<Set<String>> refresh() {
        return certificates.refresh();
    }

    boolean accepts(X509Certificate peer) {
        return certificates.refusal(peer).isEmpty();
    }

    private List<DerivedCertificate> current() {
        return certificates.presented();
    }

    private Optional<DerivedCertificate> find(String alias) {
        return current().stream().filter(each -> each.alias().equals(alias)).findAny();
    }

    private final class CertificateSource extends X509ExtendedKeyManager {
        @Override
        public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
            return current().getFirst().alias();
        }

        @Override
        public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            return current().getFirst().alias();
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return current().getFirst().alias();
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return current().getFirst().alias();
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {current().getFirst().alias()};
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return getClientAliases(type, issuers);
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return find(alias).map(DerivedCertificate::certificate).stream().toArray(X509Certificate[]::new);
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return find(alias).map(DerivedCertificate::key).orElse(null);
        }
    }

    private final class CertificateVerifier extends X509ExtendedTrustManager {
        private void check(X509Certificate[] chain) throws CertificateException {

            check(chain, certificates::refusal);
        }

        private void check(X509Certificate[] chain, Function<X509Certificate, String> refusals)
                throws CertificateException {
            String refusal = chain.length == 0 ? "it has no certificate" : refusals.apply(chain[0]);
            if (!refusal.isEmpty()) {
                throw new CertificateException(refusal);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain, peer -> certificates.refusal(peer, engine.getPeerHost() + ":" + engine.getPeerPort()));
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

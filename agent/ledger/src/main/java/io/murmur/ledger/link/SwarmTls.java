package io.murmur.ledger.link;

import io.murmur.protocol.wire.Bytes;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
 * Mutual TLS 1.3 in which both sides prove that they know a swarm secret. Only a certificate's public key is checked,
 * so neither host names nor clocks can break a connection. Each handshake rereads the secrets.
 */
public final class SwarmTls {
    private final Supplier<List<Bytes>> secrets;
    private final @Nullable SslContext client;
    private List<Bytes> known = List.of();
    private volatile List<DerivedCertificate> derived = List.of();

    public SwarmTls(Supplier<List<Bytes>> secrets) {
        this.secrets = secrets;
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

    /** Rereads the secrets, and returns an alias for each, starting with the one in use. */
    public List<String> refresh() {
        return current().stream().map(DerivedCertificate::alias).toList();
    }

    /** Returns whether a key derives from one of the secrets as last read. */
    boolean accepts(PublicKey key) {
        for (DerivedCertificate each : derived) {
            if (each.certificate().getPublicKey().equals(key)) {
                return true;
            }
        }
        return false;
    }

    private synchronized List<DerivedCertificate> current() {
        List<Bytes> now = List.copyOf(secrets.get());
        if (!now.equals(known)) {
            derived = now.stream().map(DerivedCertificate::of).toList();
            known = now;
        }
        return derived;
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

            if (chain.length == 0 || find(DerivedCertificate.aliasOf(chain[0])).isEmpty()) {
                throw new CertificateException("the other side has no key of this swarm");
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
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

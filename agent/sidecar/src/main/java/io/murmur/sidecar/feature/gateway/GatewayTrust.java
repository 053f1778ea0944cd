package io.murmur.sidecar.feature.gateway;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Accepts a gateway by its certificate alone, because its address proves nothing. */
public final class GatewayTrust extends X509ExtendedTrustManager {
    private final Function<X509Certificate, String> refusal;

    private GatewayTrust(Function<X509Certificate, String> refusal) {
        this.refusal = refusal;
    }

    /** Returns a context that accepts the certificates for which {@code refusal} returns the empty string. */
    public static SSLContext context(Function<X509Certificate, String> refusal) {
        try {
            SSLContext context = SSLContext.getInstance(GatewayCertificate.PROTOCOL);
            context.init(null, new TrustManager[] {new GatewayTrust(refusal)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS 1.3", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        String reason = refusal.apply(chain[0]);
        if (!reason.isEmpty()) {
            throw new CertificateException(reason);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this end is no server");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

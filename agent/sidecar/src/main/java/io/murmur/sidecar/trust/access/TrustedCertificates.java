package io.murmur.sidecar.trust.access;

import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate authorities that Murmur trusts as a TLS client. */
public final class TrustedCertificates {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.access.TrustedCertificates");

    /** Where Debian and Alpine, Fedora, SUSE, and macOS keep their bundle. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static boolean installed;

    private TrustedCertificates() {}

    /** Returns a context that trusts only the authorities in this file. */
    public static SSLContext fromFile(Path file) throws IOException, GeneralSecurityException {
        return trusting(PemFiles.certificates(file));
    }

    /**
     * Adds the system's authorities to the JVM's defaults, unless the user has set a trust store. The runtime bundled
     * with Murmur does not know them otherwise. Thread-safe; only the first call has an effect.
     */
    public static synchronized void addSystemAuthorities() {
        if (installed || System.getProperty("javax.net.ssl.trustStore") != null) {
            return;
        }
        installed = true;
        Optional<Path> bundle = bundle(System.getenv("SSL_CERT_FILE"));
        try {
            if (bundle.isPresent()) {
                SSLContext.setDefault(withRuntimeAuthorities(bundle.get()));
            }
        } catch (IOException | GeneralSecurityException e) {
            LOG.log(Logger.Level.WARNING, "cannot read the system certificate authorities: {0}", e.getMessage());
        }
    }

    /** Disables {@link #addSystemAuthorities}, in a JVM that belongs to an application. */
    public static synchronized void keepDefaults() {
        installed = true;
    }

    private static Optional<Path> bundle(@Nullable String named) {
        return named == null || named.isEmpty()
                ? BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst()
                : Optional.of(Path.of(named));
    }

    private static SSLContext withRuntimeAuthorities(Path bundle) throws IOException, GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>(PemFiles.certificates(bundle));
        Stream.of(managers(null))
                .map(X509TrustManager.class::cast)
                .forEach(manager -> all.addAll(List.of(manager.getAcceptedIssuers())));
        return trusting(all);
    }

    private static SSLContext trusting(List<X509Certificate> authorities) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (X509Certificate authority : authorities) {
            trusted.setCertificateEntry(Integer.toString(trusted.size()), authority);
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers(trusted), null);
        return context;
    }

    /** @param trusted null for the runtime's own store */
    private static TrustManager[] managers(@Nullable KeyStore trusted) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory.getTrustManagers();
    }
}

package io.murmur.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Builds an SSL context that trusts the CA certificates in a PEM file. */
final class TrustedAuthorities {
    private TrustedAuthorities() {}

    static SSLContext in(Path file) {
        try (InputStream pem = new ByteArrayInputStream(stripByteOrderMarks(Files.readAllBytes(file)))) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry(String.valueOf(trusted.size()), authority);
            }
            if (trusted.size() == 0) {
                throw new IllegalArgumentException("there is no certificate in " + file);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot load CA certificates from " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Strips the byte order mark that Windows tools put before a PEM certificate. The JDK would skip that certificate.
     */
    private static byte[] stripByteOrderMarks(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1)
                .replaceAll("(?md)^\u00EF\u00BB\u00BF(?=-----BEGIN)", "")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}

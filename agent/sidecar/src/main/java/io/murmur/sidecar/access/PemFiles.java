package io.murmur.sidecar.access;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.security.SecretFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Reads certificates and keys in PEM. */
public final class PemFiles {
    /** PKCS #8, or with the name of the algorithm PKCS #1 and SEC 1. An encrypted key does not match. */
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([\\sA-Za-z0-9+/=]+)-----END ");

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private PemFiles() {}

    /** A private key and its certificate, with those of its authorities behind it. */
    record Pair(PrivateKey key, List<X509Certificate> chain) {}

    /**
     * Reads certificates. Skips whatever else is in the file, such as a key.
     *
     * @throws IOException if there are none, or they have a fault
     */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(certificateBlocks(bytes(file))))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IOException(file + " has no certificate in it");
            }
            return found;
        } catch (CertificateException e) {
            throw new IOException(file + " is no certificate in PEM: " + e.getMessage(), e);
        }
    }

    /** A file without any block may be in DER, so it is returned whole. */
    private static byte[] certificateBlocks(byte[] file) {
        String blocks = CERTIFICATE
                .matcher(new String(file, StandardCharsets.ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        return blocks.isEmpty() ? file : blocks.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Reads a certificate and its key. Refuses two that do not belong together, as while they are replaced one by one. */
    static Pair pair(Path certificate, Path key) throws IOException {
        List<X509Certificate> chain = certificates(certificate);
        PublicKey open = chain.getFirst().getPublicKey();
        byte[] secret = secret(key, open);
        try {
            PrivateKey found =
                    KeyFactory.getInstance(open.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(secret));
            if (belong(found, open)) {
                return new Pair(found, chain);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(key + " is no key for " + certificate, e);
        }
        throw new IOException(key + " belongs to another certificate than " + certificate);
    }

    /** Returns the key in PKCS #8. The older forms take their algorithm from the certificate. */
    private static byte[] secret(Path file, PublicKey open) throws IOException {
        String text = new String(bytes(file), StandardCharsets.ISO_8859_1);
        String flaw = SecretFile.flaw(file);
        if (!flaw.isEmpty()) {
            throw new IOException(flaw);
        }
        Matcher key = KEY.matcher(text);
        if (!key.find()) {
            throw new IOException(file + " has no unencrypted private key in PEM; make one by:"
                    + " openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW");
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(key.group(2));
            if (key.group(1) == null) {
                return der;
            }
            return new PrivateKeyInfo(
                            SubjectPublicKeyInfo.getInstance(open.getEncoded()).getAlgorithm(),
                            ASN1Primitive.fromByteArray(der))
                    .getEncoded();
        } catch (IllegalArgumentException | IOException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    /** Returns whether the one key checks what the other one signs. */
    private static boolean belong(PrivateKey secret, PublicKey open) throws GeneralSecurityException {
        byte[] words = "one pair".getBytes(StandardCharsets.UTF_8);
        Signature signature = Signature.getInstance(
                switch (open.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> open.getAlgorithm();
                });
        signature.initSign(secret);
        signature.update(words);
        byte[] signed = signature.sign();
        signature.initVerify(open);
        signature.update(words);
        return signature.verify(signed);
    }

    private static byte[] bytes(Path file) throws IOException {
        try {
            return TextFile.normalize(Files.readAllBytes(file));
        } catch (AccessDeniedException e) {
            throw new IOException("this user may not read " + file, e);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        }
    }
}

package io.murmur.sidecar.trust.access;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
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

/** Reads PEM certificates and private keys. */
public final class PemFiles {
    /** Matches PKCS #8, PKCS #1 (RSA) and SEC 1 (EC) keys, but no encrypted ones. */
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([\\sA-Za-z0-9+/=]+)-----END ");

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private PemFiles() {}

    /** A private key and its certificate chain, leaf first. */
    record Pair(PrivateKey key, List<X509Certificate> chain) {}

    /**
     * Reads the certificates in a file and skips other content, such as a key.
     *
     * @throws IOException if there is no certificate, or one is malformed
     */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(certificateBlocks(bytes(file))))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IOException(file + " contains no certificate");
            }
            return found;
        } catch (CertificateException e) {
            throw new IOException(file + " is not a PEM certificate: " + e.getMessage(), e);
        }
    }

    /** A file without PEM blocks may be DER, so it is returned unchanged. */
    private static byte[] certificateBlocks(byte[] file) {
        String blocks = CERTIFICATE
                .matcher(new String(file, StandardCharsets.ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        return blocks.isEmpty() ? file : blocks.getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Reads a certificate chain and its key. Rejects a mismatch, which occurs while the files are replaced one at a
     * time.
     */
    static Pair pair(Path certificate, Path key) throws IOException {
        List<X509Certificate> chain = certificates(certificate);
        PublicKey publicKey = chain.getFirst().getPublicKey();
        byte[] pkcs8 = pkcs8(key, publicKey);
        try {
            PrivateKey found =
                    KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            if (isPair(found, publicKey)) {
                return new Pair(found, chain);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(key + " is not a valid key for " + certificate, e);
        }
        throw new IOException(key + " does not match the certificate " + certificate);
    }

    /** Returns the key as PKCS #8. PKCS #1 and SEC 1 keys get their algorithm from the certificate. */
    private static byte[] pkcs8(Path file, PublicKey publicKey) throws IOException {
        String text = new String(bytes(file), StandardCharsets.ISO_8859_1);
        String error = SecretFile.permissionError(file);
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
        Matcher key = KEY.matcher(text);
        if (!key.find()) {
            throw new IOException(file + " contains no unencrypted PEM private key; convert it with:"
                    + " openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW");
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(key.group(2));
            if (key.group(1) == null) {
                return der;
            }
            return new PrivateKeyInfo(
                            SubjectPublicKeyInfo.getInstance(publicKey.getEncoded())
                                    .getAlgorithm(),
                            ASN1Primitive.fromByteArray(der))
                    .getEncoded();
        } catch (IllegalArgumentException | IOException e) {
            throw new IOException(file + " is corrupt", e);
        }
    }

    /** Returns whether the public key verifies a signature made with the private key. */
    private static boolean isPair(PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        byte[] probe = "one pair".getBytes(StandardCharsets.UTF_8);
        Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        signature.initSign(privateKey);
        signature.update(probe);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(probe);
        return signature.verify(signed);
    }

    private static byte[] bytes(Path file) throws IOException {
        try {
            return TextFile.normalize(TextFile.bytes(file));
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + file + ": permission denied", e);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        }
    }
}

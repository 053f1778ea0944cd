package io.murmur.ledger.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1GeneralizedTime;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1UTCTime;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/** A P-256 key derived from a secret, with the certificate that TLS requires. */
public record DerivedCertificate(PrivateKey key, X509Certificate certificate) {
    /** The extension with an agent's proof of identity. The arc 2.25 holds UUIDs, and needs no registration. */
    private static final String PROOF = "2.25.217398152830841526603915472608123905417";

    /** Returns the key of a secret, with a self-signed certificate. */
    public static DerivedCertificate of(Bytes secret) {
        X9ECParameters curve = CustomNamedCurves.getByName("secp256r1");
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(secret.toArray(), new byte[0], "murmur 2026 v1 ledger tls".getBytes(UTF_8)));
        // The extra bits make the remainder uniform (FIPS 186-5, A.2.1).
        byte[] bits = new byte[48];
        hkdf.generateBytes(bits, 0, bits.length);
        BigInteger scalar = new BigInteger(1, bits)
                .mod(curve.getN().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        var kind = new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, X9ObjectIdentifiers.prime256v1);
        try {
            byte[] encoded = new PrivateKeyInfo(kind, new ECPrivateKey(256, scalar)).getEncoded();
            PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
            byte[] point = curve.getG().multiply(scalar).getEncoded(false);
            return new DerivedCertificate(key, sign(new SubjectPublicKeyInfo(kind, point), Bytes.NONE, key));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime cannot make a P-256 certificate", e);
        }
    }

    /** Returns an agent's own key, with a certificate that carries its proof of identity and is signed by this key. */
    public DerivedCertificate issue(DerivedCertificate own, Bytes proof) {
        try {
            var subject = SubjectPublicKeyInfo.getInstance(
                    publicKeyOf(own.certificate).toArray());
            return new DerivedCertificate(own.key, sign(subject, proof, key));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime cannot make a P-256 certificate", e);
        }
    }

    /** Returns whether the holder of a certificate's key must know this key: it is the same one, or was issued by it. */
    public boolean vouchesFor(X509Certificate other) {
        if (other.getPublicKey().equals(certificate.getPublicKey())) {
            return true;
        }
        try {
            other.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Returns a name that differs for each certificate. */
    public String alias() {
        return HexFormat.of().formatHex(certificate.getSignature());
    }

    public static Bytes publicKeyOf(X509Certificate certificate) {
        return Bytes.of(certificate.getPublicKey().getEncoded());
    }

    /** Returns the proof of identity in a certificate; empty if it has none. */
    public static Bytes proofOf(X509Certificate certificate) {
        byte[] value = certificate.getExtensionValue(PROOF);
        return value == null
                ? Bytes.NONE
                : Bytes.of(ASN1OctetString.getInstance(value).getOctets());
    }

    private static X509Certificate sign(SubjectPublicKeyInfo publicKey, Bytes proof, PrivateKey key)
            throws GeneralSecurityException, IOException {
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        X500Name name = new X500Name("CN=murmur ledger");
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(BigInteger.ONE));
        fields.setSignature(algorithm);
        fields.setIssuer(name);
        fields.setSubject(name);
        fields.setStartDate(new Time(new ASN1UTCTime("700101000000Z")));
        fields.setEndDate(new Time(new ASN1GeneralizedTime("99991231235959Z")));
        fields.setSubjectPublicKeyInfo(publicKey);
        if (proof.length() > 0) {
            fields.setExtensions(
                    new Extensions(new Extension(new ASN1ObjectIdentifier(PROOF), false, proof.toArray())));
        }
        TBSCertificate body = fields.generateTBSCertificate();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(body.getEncoded());
        byte[] encoded =
                new DERSequence(new ASN1Encodable[] {body, algorithm, new DERBitString(signature.sign())}).getEncoded();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }
}

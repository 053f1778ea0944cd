package io.murmur.sidecar.trust.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.netty.handler.ssl.SslContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerCertificateTest {
    private final Troubles troubles = new Troubles();
    private Instant now = Instant.now();

    @TempDir
    private Path directory = Path.of("");

    private ServerCertificate read(SelfSignedCertificate files) {
        return ServerCertificate.of(files.certificate().toString(), files.key().toString(), troubles, () -> now);
    }

    private String trouble() {
        return troubles.reason(Trouble.CERTIFICATE);
    }

    @Test
    @Tag("slow")
    void usesARenewedCertificateOnceBothFilesAreReplaced() throws Exception {
        SelfSignedCertificate first = SelfSignedCertificate.of(directory, "first", "EC", "-1d", 90);
        SelfSignedCertificate second = SelfSignedCertificate.of(directory, "second", "RSA", "-1d", 200);
        ServerCertificate certificate = read(first);
        SslContext before = certificate.context();
        certificate.poll();
        assertSame(before, certificate.context());
        Files.copy(second.certificate(), first.certificate(), StandardCopyOption.REPLACE_EXISTING);
        certificate.poll();
        assertEquals("", trouble(), "its key may be on its way");
        certificate.poll();
        assertTrue(trouble().startsWith(first.key() + " is not a valid key for " + first.certificate()), trouble());
        assertSame(before, certificate.context());
        second.replace(first);
        certificate.poll();
        assertEquals("", trouble());
        assertNotSame(before, certificate.context());
    }

    @Test
    void aByteOrderMarkBeforePemIsSkipped() throws Exception {
        SelfSignedCertificate files = SelfSignedCertificate.of(directory, "marked", "EC", "-1d", 90);
        var plain = PemFiles.pair(files.certificate(), files.key());
        Files.writeString(files.certificate(), "\uFEFF" + Files.readString(files.certificate()));
        Files.writeString(files.key(), Files.readString(files.key()), StandardCharsets.UTF_16);
        assertEquals(plain, PemFiles.pair(files.certificate(), files.key()));
    }

    @Test
    @Tag("slow")
    void reportsACertificateThatExpiresSoon() throws Exception {
        ServerCertificate certificate = read(SelfSignedCertificate.of(directory, "long", "EC", "-1d", 90));
        certificate.poll();
        assertEquals("", trouble());
        now = now.plus(Duration.ofDays(83));
        certificate.poll();
        assertTrue(trouble().startsWith("the API's certificate expires at "), trouble());
        now = now.plus(Duration.ofDays(7));
        certificate.poll();
        assertTrue(trouble().startsWith("the API's certificate expired at "), trouble());
        SelfSignedCertificate.of(directory, "long", "EC", "+88d", 90);
        certificate.poll();
        assertEquals("", trouble());
        ServerCertificate brief = read(SelfSignedCertificate.of(directory, "brief", "EC", "+89d", 2));
        brief.poll();
        assertEquals("", trouble(), "a short-lived certificate has a shorter warning period");
    }

    @Test
    void explainsWhyAFileIsInvalid() throws Exception {
        SelfSignedCertificate one = SelfSignedCertificate.of(directory, "one", "EC", "-1d", 90);
        SelfSignedCertificate other = SelfSignedCertificate.of(directory, "other", "EC", "-1d", 90);
        assertRejected("does not match the certificate", new SelfSignedCertificate(one.certificate(), other.key()));
        assertRejected("does not exist", new SelfSignedCertificate(directory.resolve("none"), one.key()));
        assertRejected(
                "contains no certificate",
                new SelfSignedCertificate(Files.writeString(directory.resolve("empty"), ""), one.key()));
        Path old = Files.writeString(directory.resolve("old.key"), "-----BEGIN EC PRIVATE KEY-----\n");
        Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rw-------"));
        assertRejected("openssl pkcs8", new SelfSignedCertificate(one.certificate(), old));
        Files.setPosixFilePermissions(one.key(), PosixFilePermissions.fromString("rw-r--r--"));
        assertRejected("chmod", one);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    @Tag("slow")
    void readsAPkcs1OrSec1KeyFromTheCertificateFile(String algorithm) throws Exception {
        SelfSignedCertificate files = SelfSignedCertificate.of(directory, "one", algorithm, "-1d", 90);
        PemFiles.Pair pair = PemFiles.pair(files.certificate(), files.key());
        byte[] older = PrivateKeyInfo.getInstance(pair.key().getEncoded())
                .getPrivateKey()
                .getOctets();
        Files.writeString(
                files.key(),
                "\uFEFF" + SelfSignedCertificate.pem(algorithm + " PRIVATE KEY", older)
                        + Files.readString(files.certificate()));

        assertEquals(pair, PemFiles.pair(files.key(), files.key()));
    }

    private void assertRejected(String expected, SelfSignedCertificate files) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> read(files)).getMessage());
        assertTrue(message.startsWith("api.certificate: ") && message.contains(expected), message);
    }
}

package io.murmur.sidecar.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.netty.handler.ssl.SslContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerCertificateTest {
    private final Troubles troubles = new Troubles();
    private Instant now = Instant.now();

    @TempDir
    private Path folder = Path.of("");

    private ServerCertificate read(Minted files) {
        return ServerCertificate.of(files.certificate().toString(), files.key().toString(), troubles, () -> now);
    }

    private String trouble() {
        return troubles.reason(Trouble.CERTIFICATE);
    }

    @Test
    void aRenewedCertificateIsTakenWhenBothFilesAreThere() throws Exception {
        Minted first = Minted.of(folder, "first", "EC", "-1d", 90);
        Minted second = Minted.of(folder, "second", "RSA", "-1d", 200);
        ServerCertificate shown = read(first);
        SslContext before = shown.context();
        shown.look();
        assertSame(before, shown.context());
        Files.copy(second.certificate(), first.certificate(), StandardCopyOption.REPLACE_EXISTING);
        shown.look();
        assertEquals("", trouble(), "its key may be on its way");
        shown.look();
        assertTrue(trouble().startsWith(first.key() + " is no key for " + first.certificate()), trouble());
        assertSame(before, shown.context());
        second.replace(first);
        shown.look();
        assertEquals("", trouble());
        assertNotSame(before, shown.context());
    }

    @Test
    void aByteOrderMarkBeforePemIsSkipped() throws Exception {
        Minted files = Minted.of(folder, "marked", "EC", "-1d", 90);
        var plain = PemFiles.pair(files.certificate(), files.key());
        Files.writeString(files.certificate(), "\uFEFF" + Files.readString(files.certificate()));
        Files.writeString(files.key(), Files.readString(files.key()), StandardCharsets.UTF_16);
        assertEquals(plain, PemFiles.pair(files.certificate(), files.key()));
    }

    @Test
    void aCertificateThatEndsSoonIsATrouble() throws Exception {
        ServerCertificate shown = read(Minted.of(folder, "long", "EC", "-1d", 90));
        shown.look();
        assertEquals("", trouble());
        now = now.plus(Duration.ofDays(83));
        shown.look();
        assertTrue(trouble().startsWith("the API's certificate ends at "), trouble());
        now = now.plus(Duration.ofDays(7));
        shown.look();
        assertTrue(trouble().startsWith("the API's certificate ended at "), trouble());
        Minted.of(folder, "long", "EC", "+88d", 90);
        shown.look();
        assertEquals("", trouble());
        ServerCertificate brief = read(Minted.of(folder, "brief", "EC", "+89d", 2));
        brief.look();
        assertEquals("", trouble(), "one that lives for days is renewed late");
    }

    @Test
    void filesWithAFaultAreNamed() throws Exception {
        Minted one = Minted.of(folder, "one", "EC", "-1d", 90);
        Minted other = Minted.of(folder, "other", "EC", "-1d", 90);
        assertRefused("belongs to another certificate", new Minted(one.certificate(), other.key()));
        assertRefused("there is no file", new Minted(folder.resolve("none"), one.key()));
        assertRefused(
                "has no certificate in it", new Minted(Files.writeString(folder.resolve("empty"), ""), one.key()));
        Path old = Files.writeString(folder.resolve("old.key"), "-----BEGIN EC PRIVATE KEY-----\n");
        Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rw-------"));
        assertRefused("openssl pkcs8", new Minted(one.certificate(), old));
        Files.setPosixFilePermissions(one.key(), PosixFilePermissions.fromString("rw-r--r--"));
        assertRefused("open to others", one);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void aKeyInItsOlderFormIsReadFromOneFileWithTheCertificate(String algorithm) throws Exception {
        Minted files = Minted.of(folder, "one", algorithm, "-1d", 90);
        PemFiles.Pair pair = PemFiles.pair(files.certificate(), files.key());
        byte[] older = PrivateKeyInfo.getInstance(pair.key().getEncoded())
                .getPrivateKey()
                .getOctets();
        Files.writeString(
                files.key(),
                "\uFEFF" + Minted.pem(algorithm + " PRIVATE KEY", older) + Files.readString(files.certificate()));

        assertEquals(pair, PemFiles.pair(files.key(), files.key()));
    }

    private void assertRefused(String why, Minted files) {
        String said = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> read(files)).getMessage());
        assertTrue(said.startsWith("api.certificate: ") && said.contains(why), said);
    }
}

package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.pair.HostChannel;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes of delegations, delegated passports, join tokens and their messages. */
class EnrolmentFormatTest {
    private static final long NOW = 1_900_000_000_000L;
    private static final Duration MONTH = Duration.ofDays(30);

    private final InstantSource clock = InstantSource.fixed(Instant.ofEpochMilli(NOW));
    private final Authority authority = new Authority(key(1), clock, new SecureRandom());
    private final Trust trust = new Trust(Authorities.of(key(1).publicKey()), _ -> false, new VoteSignatures(), clock);
    private final Delegation delegation = authority.delegate(key(2).publicKey(), "fleet", MONTH.multipliedBy(2), MONTH);
    private final Credential credential =
            Credential.issue(key(2), delegation, key(3).publicKey(), "ada", List.of(key(5).publicKey()), NOW);
    private final JoinToken token = new JoinToken(key(4), new HostPort("::1", 7946));

    private static OwnerKey key(int number) {
        byte[] secret = new byte[OwnerKey.SECRET_BYTES];
        Arrays.fill(secret, (byte) number);
        return OwnerKey.of(secret, new Hasher());
    }

    private static Bytes bytes(String base64) {
        return Bytes.of(Base64.getMimeDecoder().decode(base64));
    }

    @Test
    void aRetirementKeepsItsBytesAndItsEntrysName() {
        Delegation retirement = authority.retire(delegation, NOW);
        assertEquals(
                bytes("AYE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOUAAVmbGVldAAAAAAAAAABAAABumDTOAA="),
                retirement.unsigned().toBytes());
        assertEquals(authority.publicKey(), trust.signerOf(retirement));
        String id = Encodings.hex(key(2).id());
        assertEquals("murmur/retired/" + id, IssuerDirectory.nameOf(retirement));
        assertEquals("murmur/known-issuer/" + id, IssuerDirectory.nameOf(delegation));
    }

    @Test
    void anIssuersNamesKeepTheirFormat(@TempDir Path folder) throws IOException {
        HostPort name = new HostPort("issuers.invalid", 7000);
        TokenAddresses.saveNames(folder, new JoinToken(key(4), name));
        assertEquals("issuers.invalid:7000\n", Files.readString(folder.resolve("issuer.names")));
        assertEquals(List.of(name), TokenAddresses.savedNames(folder, 7946));
    }

    @Test
    void aResponseWithADelegatedPassportKeepsItsBytes() {
        Bytes written = bytes("""
            AQAAAAAAAAAHAAIBgTl3Dqh9F19Wo1Rmw0x+zMuNipG07jeiXfYPW4/Js5QABWZsZWV0AAABu5XQyAAAAAAAmn7IAIdYwrH39MRY
            unBsaSbsN3w0G9baxYw6nwLoBTKxHDsXLryAjChCdIm+w5A4Ru4D4badzSzn1SoFwgxodn9rZggBbnoc3Smwt4/ROvTFWY/v9O8q
            lxZuPKby5Pv8zYBQW/HtSSjGKNHCxurpAziQWZVhKVknOlxj+TY2wUYUrIc30QADYWRhAAABumCcSYAAAAG6+1IAAC6JMHsDnseF
            5+Ik/2AyfLL1GV4pXiYjn0VLzlQohVeDEJfeeuF+WVVoNRV9ngI/dNICdSZ77dl4FZyathn6tgY=""");
        EnrolmentResponse response = new EnrolmentResponse.Granted(7, credential);
        assertEquals(response, EnrolmentResponse.read(written));
        assertEquals(written, response.encode());
        assertNull(trust.validate(credential));
    }

    @Test
    void aTokenAndItsRequestKeepTheirBytes() throws IOException {
        JoinToken parsed = JoinToken.parse("murmur-join-BAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQ@[::1]:7946");
        assertEquals(token.seeds(), parsed.seeds());
        Bytes unpadded = bytes("""
            AQAAAAAAAAAHQXhm5oFsCuztSSjGKNHCxurpAziQWZVhKVknOlxj+TY2wUYUrIc30QADYWRhAAC0Q3kf4puEEgBADdsNAgwskB5y
            RHF1uNMVvUBczG6uUtnThS1voxGzwiiVIImFZwR4ihdgxnlYHBOlqitako8aQjuePAcY+g+8BndwaReR/A12mVmTZN4IkVvQkf70
            StziPaLDTcAQIyMnDrLWSAl8MgoPd5T4BkYdNDK96eAkaTtQPJzQa85j2wQ=""");
        Bytes written = Bytes.of(Arrays.copyOf(unpadded.toArray(), 610));
        assertEquals(EnrolmentRequest.of(7, trust.authority(), key(3), "ada", parsed), EnrolmentRequest.read(written));
    }

    @Test
    void anEphemeralTokenAndItsPassportKeepTheirMarks() throws IOException {
        String text =
                "murmur-join2-AEwEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBEF4ZuaBbArsxYWU8Swh3_0AAAG6YNM4AAEACls6OjFdOjc5NDYBhWt_2g";
        assertEquals(
                text,
                JoinToken.of(key(4), trust.authority(), NOW, token.seeds())
                        .asEphemeral()
                        .text());
        assertTrue(JoinToken.parse(text).ephemeral());
        Credential passport =
                Credential.issueEphemeral(key(2), delegation, key(3).publicKey(), "ada", 0x3132333435363738L, NOW);
        assertEquals(List.of(Bytes.utf8("murmur ephemeral token: 12345678")), passport.formerIssuers());
        assertEquals(NOW + 3_600_000, passport.passport().untilMillis());
    }

    @Test
    void aTokenThatDeliversKeysAndItsExchangeKeepTheirBytes() throws IOException {
        JoinToken parsed = JoinToken.parse(
                "murmur-join2-AEsEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBEF4ZuaBbArsxYWU8Swh3_0AAAG6YNM4AAEACls6OjFdOjc5NDZUZt0l");
        assertEquals(JoinToken.of(key(4), trust.authority(), NOW, token.seeds()).text(), parsed.text());
        SealedBox box = SealedBox.of(new byte[32]);
        Bytes request = bytes("""
            RQFwpzaXiXEoEGV2WUj7ZgBsiYwlrNeJFpIjynM2z2IUbwAAAbpg0zgA7UkoxijRwsbq6QM4kFmVYSlZJzpcY/k2NsFGFKyHN9EA
            A2FkYQAAABBBeGbmgWwK7MWFlPEsId/9tEN5H+KbhBIAQM0agYTRZRFb2NyDi04SYX18o6vlwy7bjVXc7sL0cWZToUwTZTr7id+y
            TCOVN6mu/Ra4pDrVd/dV6ct4zQKUGgRyOoRtxHLTmoCmMgDbr5iFCQdfQkMknS7qYYPxtbHd7OimwxAMO94rCL6Evorv6lu9fjCt
            LC7KucktHW6fxxAF""");
        assertEquals(
                Bytes.of(Arrays.copyOf(request.toArray(), 1_200)),
                JoinRequest.of(box.publicKey(), NOW, key(3), "ada", parsed).encode());

        JoinSeal seal = new JoinSeal(box.publicKey(), key(3).publicKey());
        Bytes granted = bytes("""
            RQNwpzaXiXEoEA3LSpKmsmKqteBJKaNYKCBSq/26d+Ngp+YxGjVxHmJIX7T7T3+StIRWoLN0EaOFqe3cbDUwIRd0PqW/123shDdf
            xyLhmJH5evjAl/FARXWRztzuWuChp2v6voXt4413iuf2U5QDJ4IDiibVADMQ7lMNO04grJP00XWVABT63Yru2CT/9xsBf9X9Z2yf
            cfZSqLKMYIGXHUqGULtgHKecl70y6ZtMtK0/CKQQ2OmzD/v73SA3gC5eIsuA9XOMy+Bf5o3fwUSm1MZiuQKJGgrHX9Ady72zBL6O
            90pAZANkOEWehCwB12nLxRWdUTmvI6MT+ORjW7/STzNe+qjfzDtPTtaU7YceEyrQKxqiEZS6t8W8rn6+mCg3mMBdLMGCAfBc5+mn
            3myHZGAFgx7Gh2bRcGrVNc3arwFA/hJX9NKJcVGPDSxtCuj4ORikL6rmJQ1KnxcVIMB3+id0HQS3xZiBoYEepDBtnz/NvI/Slt72
            IPi1KrpKpbnukFpia9oslvUOprTn9r2GenisjFrkU2YxfJ8UghRMkW+DRPMhwGETU811cXsQxmvF0N0IZFOhlPjnyRttfcfqQtZb
            ufWL0p2xuI9HAS3gDChLXRyCHqqGTa0SI2M8B/7L6wMqvjOxRSEUpjxdBN0LPA==""");
        List<String> keys = List.of(Base64.getEncoder().encodeToString(key(6).secret()));
        Grant grant = new Grant("swarm", true, keys, trust.authority(), credential, MONTH, List.of());
        assertEquals(
                new JoinResponse.Granted(grant, List.of(new Address(0, 1, 7946))),
                seal.open(granted, box, parsed::belongsTo));
        Bytes denied = bytes("""
            RQNwpzaXiXEoEFR/pi/18kimI2T5QJD5JQHn7HveosojZe+HUkAOi99rZxdP/tf/od6tqsfZdNcIVhoNQV6Bec6xeX/Kpqx/u6lI
            H8kiMOmiMuMKQ8j7d9+d5JIXNl7HzC3KfDK03uHYmHMKB3QSVL3VR/0E6MpASSrlA7ZrqofzAeD7mYmTOeSv3q6107WFKFwupdbm
            S50lrrjwPWx/3PhfVN6/F7AghlvDxneDtAXxh9YVxXcx9rJQLDveZGOeHxX6yhH9048mEPm3twvc8YiCuPkEL2elLNsOqk/UP7M3
            adamTeO0guuArHpbwxIaMxs65TL1mI8z5Oi0Mkks7rjB37UZZ6jn0le2DeOKXiCPUiHWMso/dqcxvLVj""");
        assertEquals(
                new JoinResponse.Denied(Denial.CLOCK, NOW, trust.authority(), delegation),
                seal.open(denied, box, parsed::belongsTo));
    }

    @Test
    void aSavedTokenKeepsItsUses(@TempDir Path folder) throws IOException {
        Bytes written = bytes("AcqTrBcFGHBx1nuDx/8O/oEI6OxFMFdddyaHkzPb2r58AAABumDTOAEAAAACpmX7c7IsSqw=");
        Files.write(folder.resolve(Encodings.hex(token.id()) + ".token"), written.toArray());
        assertEquals(
                List.of(new JoinTokens.Status(
                        token.id(), key(4).publicKey(), NOW + 1, 2, 1, false, false, false, null)),
                new JoinTokens(folder, 1, trust::authority).list());
    }

    @Test
    void theLongestPassportFitsAGreetingAndItsRenewalAHostMessage() {
        Delegation longest =
                authority.delegate(key(2).publicKey(), "p".repeat(Passport.PRINCIPAL_BYTES_MAX), MONTH, MONTH);
        String name = "n".repeat(Member.NAME_BYTES_MAX);
        List<Bytes> issuers = IntStream.range(10, 30)
                .mapToObj(number -> key(number).publicKey())
                .toList();
        Credential full = Credential.issue(key(2), longest, key(3).publicKey(), name, issuers, NOW);
        assertTrue(full.encode().length() <= Credential.BYTES_MAX);
        EnrolmentRequest renewal = EnrolmentRequest.of(7, trust.authority(), key(3), name, full);
        assertTrue(renewal.encode().length() <= HostChannel.BODY_BYTES_MAX);
        assertEquals(renewal, EnrolmentRequest.read(renewal.encode()));
    }

    @Test
    void noChangedPassportIsValid() {
        for (int at = 0; at < credential.encode().length(); at++) {
            byte[] changed = credential.encode().toArray();
            changed[at] ^= (byte) (1 << (at % 8));
            Credential read = Credential.read(Bytes.of(changed));
            assertTrue(read == null || trust.validate(read) == Passport.ValidationError.FOREIGN, "byte " + at);
        }
    }

    @Test
    void anIssuerCannotExceedItsDelegation() {
        for (Credential excessive : List.of(
                signed(NOW, NOW + MONTH.toMillis() + 1),
                signed(delegation.untilMillis() - 1, delegation.untilMillis() + 1))) {
            assertEquals(Passport.ValidationError.FOREIGN, trust.validate(excessive));
        }
        assertNull(trust.validate(signed(NOW, NOW + MONTH.toMillis())));
    }

    /** Returns a passport with any validity, and the issuer's signature. */
    private Credential signed(long issuedMillis, long untilMillis) {
        long fromMillis = issuedMillis - (NOW - credential.passport().fromMillis());
        Passport passport = new Passport(key(3).publicKey(), 0, "ada", "fleet", 0, fromMillis, untilMillis, Bytes.NONE);
        byte[] unsigned =
                new Credential(passport, delegation, List.of()).encode().toArray();
        Bytes signature = key(2).sign(new Hasher().hash(Domain.PASSPORT, unsigned, 0, unsigned.length));
        return new Credential(passport.signed(signature), delegation, List.of());
    }

    @Test
    void aTokenIsReadAsEditorsSaveIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("join.token");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(file, "\uFEFF" + token.text() + " \r\n", charset);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            assertEquals(
                    token.text(),
                    JoinToken.configured(settings("joinTokenFile", file)).text());
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        IOException open = assertThrows(IOException.class, () -> JoinToken.configured(settings("joinTokenFile", file)));
        assertTrue(String.valueOf(open.getMessage()).contains("is open to others"));
    }

    @Test
    void noMessageContainsTheSecret() {
        String secret = token.text().substring(12, 40);
        Config.Security truncated = settings("joinToken", token.text().substring(0, 50));
        IOException error = assertThrows(IOException.class, () -> JoinToken.configured(truncated));
        for (Object shown : List.of(error, token, truncated)) {
            assertFalse(shown.toString().contains(secret), shown.toString());
        }
    }

    private static Config.Security settings(String key, Object value) {
        return TestSwarm.parse(
                        "{security: {authority: a, passport: p, %s: '%s'}, store: {dataDir: d}}".formatted(key, value))
                .security();
    }
}

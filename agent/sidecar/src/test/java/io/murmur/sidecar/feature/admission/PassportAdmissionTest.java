package io.murmur.sidecar.feature.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PassportAdmissionTest {
    private static final Duration MONTH = Duration.ofDays(30);

    private final SecureRandom random = new SecureRandom();
    private final Hasher hasher = new Hasher();
    private final OwnerKey authorityKey = OwnerKey.generate(random, hasher);
    private final OwnerKey ada = OwnerKey.generate(random, hasher);
    private final Store store = new EphemeralStore(0);
    private final Troubles troubles = new Troubles();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;
    private final Authority authority = new Authority(authorityKey, clock, random);

    @TempDir
    private Path folder = Path.of("");

    private Path file() {
        return folder.resolve("own.passport");
    }

    private PassportAdmission start(String admission) throws IOException {
        SwarmFile.AUTHORITY.replace(folder.resolve("authority.pub"), authorityKey.publicKey());
        return new PassportAdmission(security(admission), store, null, troubles, clock);
    }

    private Config.Security security(String admission) {
        Path key = folder.resolve("authority.pub");
        String yaml =
                "{security: {envelopeMin: 3, admission: %s, authority: '%s', passport: '%s'}, store: {dataDir: '%s'}}"
                        .formatted(admission, key, file(), folder);
        return TestSwarm.parse(yaml).security();
    }

    private Passport issue(OwnerKey agent) {
        return authority.issue(PassportRequest.of(agent, "ada"), "blue", 0, MONTH);
    }

    private Bytes enrol(OwnerKey issuer, OwnerKey agent) {
        Delegation delegation = authority.delegate(issuer.publicKey(), "blue", MONTH, MONTH);
        return Credential.issue(issuer, delegation, agent.publicKey(), "ada", List.of(), clock.millis())
                .encode();
    }

    private String trouble(PassportAdmission admission, boolean alone) {
        var _ = admission.reload();
        new AdmissionTroubles(admission, security("passport"), troubles, clock).update(alone);
        return troubles.reason(Trouble.ADMISSION);
    }

    @Test
    void onlyTheAuthoritysPassportForTheWholeKeyAdmits() throws IOException {
        PassportAdmission admission = start("passport");
        Bytes passport = issue(ada).encode();
        assertNull(admission.check(ada.publicKey(), passport));
        assertEquals(Refusal.NO_PASSPORT, admission.check(ada.publicKey(), Bytes.NONE));
        assertEquals(Refusal.INVALID_PASSPORT, admission.check(authorityKey.publicKey(), passport));
        Passport selfSigned = new Authority(ada, clock, random).issue(PassportRequest.of(ada, "ada"), "blue", 0, MONTH);
        assertEquals(Refusal.INVALID_PASSPORT, admission.check(ada.publicKey(), selfSigned.encode()));
        for (int at = 0; at < passport.length(); at++) {
            byte[] changed = passport.toArray();
            changed[at] ^= 1;
            assertEquals(Refusal.INVALID_PASSPORT, admission.check(ada.publicKey(), Bytes.of(changed)), "byte " + at);
        }
        now = now.minus(Duration.ofDays(1));
        assertEquals(Refusal.INVALID_PASSPORT, admission.check(ada.publicKey(), passport), "not valid yet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyALastingMembersRefusalMakesALoneServerUnready(boolean byJob) throws IOException {
        SwarmFile.PASSPORT.replace(file(), issue(store.owner()));
        PassportAdmission admission = start("passport");
        Member peer = new Member(1, new Address(0, 1, 7946), Member.following(-1, byJob), Status.DEAD, "peer");

        admission.refusedBy(peer.address(), Refusal.INVALID_PASSPORT);
        admission.forgetRejectionByJob(Roster.of(List.of(peer)));

        assertEquals(byJob, trouble(admission, true).isEmpty());
    }

    @Test
    void anAuthorityAloneRefusesNobodyButNotesPassports() throws IOException {
        PassportAdmission admission = start("key");
        assertNull(admission.check(ada.publicKey(), Bytes.NONE));
        assertFalse(admission.hasPassport(ada.id()));
        assertNull(admission.check(ada.publicKey(), issue(ada).encode()));
        assertTrue(admission.hasPassport(ada.id()));
        assertEquals("", trouble(admission, true));
    }

    @Test
    void anExpiredPassportIsPresentedAndAdmittedForAWeekEvenAfterARestart() throws IOException {
        SwarmFile.PASSPORT.replace(file(), issue(store.owner()));
        now = now.plus(MONTH).plus(Duration.ofDays(7)).minusMillis(1);
        PassportAdmission admission = start("passport");
        assertNull(admission.check(store.owner().publicKey(), admission.credential()));
        assertEquals("", trouble(admission, false));
        assertTrue(troubles.reason(Trouble.PASSPORT).contains("for admission is 2027-02-07T00:00:00Z"));
        assertTrue(troubles.ready());

        now = now.plusMillis(1);
        assertEquals(Refusal.EXPIRED_PASSPORT, admission.check(store.owner().publicKey(), admission.credential()));
        assertTrue(trouble(admission, false).contains("the grace period have expired"));
        assertFalse(troubles.ready());
    }

    @ParameterizedTest
    @ValueSource(strings = {"passport", "key"})
    void aRevokedAgentThatNeedsAPassportStopsSendingUntilItHasAnother(String mode) throws IOException {
        Passport first = issue(store.owner());
        SwarmFile.PASSPORT.replace(file(), first);
        PassportAdmission admission = start(mode);
        admission.revocations().add(authority.revoke(first));
        for (int tick = 0; tick < PassportAdmission.REVOKED_TICKS_MAX; tick++) {
            assertTrue(admission.sends());
            admission.tick();
        }
        assertEquals(!admission.isRequired(), admission.sends());

        now = now.plusSeconds(1);
        SwarmFile.PASSPORT.replace(file(), issue(store.owner()));
        assertNotNull(admission.reload());
        assertTrue(admission.sends());
    }

    @Test
    void anAgentWhoseIssuerIsRevokedIsAdvisedToEnrolAgainUnlessItIsRevokedToo() throws IOException {
        SwarmFile.CREDENTIAL.replace(file(), Objects.requireNonNull(Credential.read(enrol(ada, store.owner()))));
        PassportAdmission admission = start("passport");

        admission.revocations().add(authority.revoke(ada.id(), MONTH));
        assertTrue(trouble(admission, false).endsWith("give it a valid join token in security.joinTokenFile"));

        admission.revocations().add(authority.revoke(store.owner().id(), MONTH));
        assertTrue(trouble(admission, false).contains("empty its data directory"));
    }

    @Test
    void aRevocationSurvivesARestartAndSparesALaterPassport() throws IOException {
        Passport first = issue(ada);
        start("passport").revocations().add(authority.revoke(first));
        PassportAdmission restarted = start("passport");
        assertEquals(Refusal.REVOKED, restarted.check(ada.publicKey(), first.encode()));
        now = now.plusSeconds(1);
        assertNull(restarted.check(ada.publicKey(), issue(ada).encode()));
    }

    @Test
    void aRevocationByIdCoversPassportsFromAClockThatWasAhead() throws IOException {
        PassportAdmission admission = start("passport");
        admission.revocations().add(new Authority(ada, clock, random).revoke(ada.id(), MONTH));
        assertNull(admission.check(ada.publicKey(), issue(ada).encode()), "only the authority revokes");
        admission.revocations().add(authority.revoke(ada.id(), MONTH));
        now = now.plus(Duration.ofHours(1));
        assertEquals(
                Refusal.REVOKED, admission.check(ada.publicKey(), issue(ada).encode()));
        now = now.plusMillis(1);
        assertNull(admission.check(ada.publicKey(), issue(ada).encode()));
    }

    @Test
    void aDelegatedPassportEndsWithAnyRevocationOfItsAgentOrIssuer() throws IOException {
        PassportAdmission admission = start("passport");
        OwnerKey issuer = OwnerKey.generate(random, hasher);
        OwnerKey bob = OwnerKey.generate(random, hasher);
        admission.revocations().add(authority.revoke(ada.id(), MONTH));
        now = now.plus(Duration.ofDays(1));
        assertEquals(Refusal.REVOKED, admission.check(ada.publicKey(), enrol(issuer, ada)));
        assertNull(admission.check(bob.publicKey(), enrol(issuer, bob)));
        admission.revocations().add(authority.revoke(issuer.id(), MONTH));
        assertEquals(Refusal.REVOKED, admission.check(bob.publicKey(), enrol(issuer, bob)));
    }

    @Test
    void aFullTableDropsTheRevocationThatEndsFirstInAnyOrder() {
        List<Revocation> all = new ArrayList<>();
        for (int id = 1; id <= 6; id++) {
            all.add(authority.revoke(id, Duration.ofDays(id)));
        }
        for (int seed = 0; seed < 10; seed++) {
            Collections.shuffle(all, new Random(seed));
            RecordStore saved = new EphemeralStore(0).decisions();
            Revocations revocations = new Revocations(List.of(authorityKey.publicKey()), saved, 3, () -> {});
            all.forEach(revocations::add);
            assertEquals(Set.of(4L, 5L, 6L), revocations.all().keySet());
            assertEquals(3, saved.readAll().size());
            long graceEnds = now.plus(Duration.ofDays(4 + 7)).toEpochMilli();
            assertTrue(revocations.isFull(graceEnds - 1));
            assertFalse(revocations.isFull(graceEnds));
        }
    }

    @Test
    void anEphemeralPassportHasNoGracePeriod() throws IOException {
        PassportAdmission admission = start("passport");
        OwnerKey issuer = OwnerKey.generate(random, hasher);
        Delegation delegation = authority.delegate(issuer.publicKey(), "blue", MONTH, MONTH);
        Bytes passport = Credential.issueEphemeral(issuer, delegation, ada.publicKey(), "ada", 7, clock.millis())
                .encode();
        now = now.plus(Duration.ofMinutes(59));
        assertNull(admission.check(ada.publicKey(), passport));
        now = now.plus(Duration.ofMinutes(1));
        assertEquals(Refusal.EXPIRED_PASSPORT, admission.check(ada.publicKey(), passport));
    }

    @Test
    void onlyTheRevocationOfAnEphemeralMemberIsDroppedAtItsEnd() throws IOException {
        Revocation brief = authority.revoke(1, Revocations.EPHEMERAL);
        PassportAdmission before = start("passport");
        before.revocations().add(brief);
        before.revocations().add(authority.revoke(2, Duration.ofDays(1)));
        PassportAdmission admission = start("passport");
        now = now.plus(Duration.ofMinutes(119));
        admission.tick();
        assertEquals(Set.of(1L, 2L), admission.revocations().all().keySet());

        now = now.plus(MONTH);
        admission.tick();
        admission.revocations().add(brief);
        assertEquals(Set.of(2L), admission.revocations().all().keySet());
        assertEquals(Set.of(2L), start("passport").revocations().all().keySet());
    }

    @Test
    void aRevokedJobRemembersItsRevocation() throws IOException {
        OwnerKey issuer = OwnerKey.generate(random, hasher);
        Delegation delegation = authority.delegate(issuer.publicKey(), "blue", MONTH, MONTH);
        SwarmFile.CREDENTIAL.replace(
                file(),
                Credential.issueEphemeral(issuer, delegation, store.owner().publicKey(), "ada", 7, clock.millis()));
        PassportAdmission admission = start("passport");
        admission.revocations().add(authority.revoke(store.owner().id(), Revocations.EPHEMERAL));
        now = now.plus(MONTH);
        admission.tick();
        assertEquals(Refusal.REVOKED, admission.checkSelf());
    }

    @Test
    void aBurstOfRevocationsNotifiesAtOnceAndOnceMoreAtTheNextTick() throws IOException {
        PassportAdmission admission = start("passport");
        AtomicInteger calls = new AtomicInteger();
        admission.addListener(calls::incrementAndGet);
        for (int id = 1; id <= 5; id++) {
            admission.revocations().add(authority.revoke(id, MONTH));
        }
        assertEquals(1, calls.get());
        admission.tick();
        admission.tick();
        assertEquals(2, calls.get());
    }

    @Test
    void aRejectionMakesOnlyAnIsolatedAgentUnready() throws IOException {
        SwarmFile.PASSPORT.replace(file(), issue(store.owner()));
        PassportAdmission admission = start("passport");
        Address peer = Addresses.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));
        admission.refusedBy(peer, Refusal.REVOKED);
        assertEquals("", trouble(admission, false));
        assertTrue(trouble(admission, true).contains(":7946 does not admit this one: its passport is revoked"));
        assertEquals("", trouble(admission, false));
        assertEquals("", trouble(admission, true), "it was admitted since");

        admission.refusedBy(peer, Refusal.REVOKED);
        now = now.plus(AdmissionTroubles.REJECTION_TTL).plusMillis(1);
        assertEquals("", trouble(admission, false));
        assertEquals("", trouble(admission, true), "it kept its members");
    }

    @Test
    void theFormatOfARevocationByIdIsStable() {
        Bytes fixture = Bytes.of(HexFormat.of()
                .parseHex("020123456789abcdef000001a2ce8bd400000001a2ce8bd400000001a3690a9c00"
                        + "6a46e0c0a5a2fd530a310112d2ce7da8114dd459736437f28de40f0702b684cb"
                        + "39868868a33010c16332b481fe6bfa09b8f284d25da5807d52c282684cafc80b"));
        OwnerKey signer = OwnerKey.of(new byte[OwnerKey.SECRET_BYTES], hasher);
        Revocation revocation = new Authority(signer, clock, random).revoke(0x0123456789abcdefL, MONTH);
        assertEquals(fixture, revocation.encode());
        assertEquals(revocation, Revocation.read(fixture));
    }
}

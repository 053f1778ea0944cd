package io.murmur.sidecar.trust.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.feature.log.Lines;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnPassportTest {
    private static final String ADVICE =
            "; run `murmur request > agent.request` and `murmur ca issue agent.request --key authority.key`, and copy agent.passport to ";
    private static final Duration MONTH = Duration.ofDays(30);

    private final SecureRandom random = new SecureRandom();
    private final OwnerKey authority = OwnerKey.generate(random, new Hasher());
    private final OwnerKey self = OwnerKey.generate(random, new Hasher());
    private final Troubles troubles = new Troubles();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;

    @TempDir
    private Path folder = Path.of("");

    private Path file = Path.of("");
    private OwnPassport own = new OwnPassport(
            new PassportFile(file, Authorities.of(authority.publicKey()), null),
            Authorities.of(authority.publicKey()),
            self.publicKey(),
            false,
            troubles,
            clock);

    @BeforeEach
    void createTracker() {
        file = folder.resolve("ada.passport");
        own = new OwnPassport(
                new PassportFile(file, Authorities.of(authority.publicKey()), null),
                Authorities.of(authority.publicKey()),
                self.publicKey(),
                false,
                troubles,
                clock);
    }

    private Passport issue(OwnerKey by, OwnerKey agent) {
        return new Authority(by, clock, random).issue(PassportRequest.of(agent, "ada"), "team blue", 1, MONTH);
    }

    private Passport put(Passport passport) throws IOException {
        SwarmFile.PASSPORT.replace(file, passport);
        return passport;
    }

    private String trouble() {
        return troubles.reason(Trouble.PASSPORT);
    }

    @Test
    void loadsThePassportWhenTheFileAppearsOrChanges() throws IOException {
        assertNull(own.poll());
        assertEquals("", trouble(), "the first poll reports nothing");
        assertNull(own.poll());
        assertEquals("there is no file " + file + ADVICE + file, trouble());
        assertEquals(0, own.secondsLeft());

        Passport first = put(issue(authority, self));
        assertEquals(first, own.poll());
        assertEquals("", trouble());
        assertEquals(MONTH.toSeconds(), own.secondsLeft());

        now = now.plus(Duration.ofDays(1));
        Passport second = put(issue(authority, self));
        assertEquals(second, own.poll());
        assertEquals(MONTH.toSeconds(), own.secondsLeft());
    }

    @Test
    void aPartlyCopiedFileIsNotReported() throws IOException {
        String text = SwarmFile.PASSPORT.text(issue(authority, self));
        for (int length = 0; length < text.length(); length += 20) {
            Files.writeString(file, text.substring(0, length));
            assertNull(own.poll());
            assertEquals("", trouble());
        }
        Files.writeString(file, text);
        assertTrue(own.poll() != null);
        assertEquals("", trouble());
    }

    @Test
    void anInvalidFileDoesNotInvalidateThePreviousPassport() throws IOException {
        Passport good = put(issue(authority, self));
        assertEquals(good, own.poll());
        try (Lines lines = new Lines(Troubles.class)) {
            String text = Files.readString(file);
            Files.writeString(file, text.substring(0, text.length() / 2));
            for (int i = 0; i < 9; i++) {
                assertEquals(good, own.poll());
            }
            String reason = file + " is truncated: its last lines are missing" + ADVICE + file
                    + ". The previous passport is valid until 2027-01-31T00:00:00Z";
            assertEquals(reason, trouble());
            assertTrue(troubles.ready());
            assertEquals(List.of("WARNING " + reason), lines.seen());
        }
        now = now.plus(MONTH);
        assertNull(own.poll(), "it still expires");
    }

    @Test
    void eachErrorIsLoggedOnce() throws IOException {
        try (Lines troubleLog = new Lines(Troubles.class);
                Lines passportLog = new Lines(OwnPassport.class)) {
            put(issue(self, self));
            assertNull(own.poll());
            assertTrue(trouble().startsWith(file + " is not signed by the key in security.authority;"), trouble());
            put(issue(authority, authority));
            assertNull(own.poll());
            assertNull(own.poll());
            String ids = "is for agent %016x, and this one is %016x;".formatted(authority.id(), self.id());
            assertTrue(trouble().contains(ids), trouble());
            assertEquals(1, troubleLog.seen().size());
            assertEquals(List.of("WARNING " + trouble()), passportLog.seen());
        }
    }

    @Test
    void aPassportCountsOnlyDuringItsValidityPeriod() throws IOException {
        Passport passport = put(issue(authority, self));
        now = now.minus(Duration.ofDays(1));
        assertNull(own.poll());
        assertTrue(trouble().contains(" is not valid before 2026-12-31T23:00:00Z, according"), trouble());
        now = now.plus(Duration.ofDays(1));
        assertEquals(passport, own.poll());
        assertEquals("", trouble());
        now = now.plus(MONTH);
        assertNull(own.poll());
        assertTrue(trouble().contains(" expired at 2027-01-31T00:00:00Z;"), trouble());
        assertEquals(0, own.secondsLeft());
    }

    @Test
    void warnsOnceADayInTheLastWeekBeforeExpiry() throws IOException {
        put(issue(authority, self));
        own.poll();
        try (Lines lines = new Lines(OwnPassport.class)) {
            now = now.plus(Duration.ofDays(23)).minusMillis(1);
            own.poll();
            assertEquals(List.of(), lines.seen());
            for (int hour = 0; hour < 48; hour++) {
                now = now.plus(Duration.ofHours(1));
                own.poll();
                own.poll();
            }
            assertEquals(2, lines.seen().size());
            assertTrue(
                    lines.seen()
                            .getFirst()
                            .startsWith("WARNING the agent's passport expires at 2027-01-31T00:00:00Z: "),
                    lines.seen().toString());
        }
    }
}

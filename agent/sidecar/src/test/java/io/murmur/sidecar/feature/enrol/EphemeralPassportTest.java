package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.SealedBox;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent with an ephemeral token, which only the second issuer knows, as if the first were of release 0.7. */
class EphemeralPassportTest extends ApplicantFixture {
    private final TestIssuer issuer = issuers.getLast();

    EphemeralPassportTest(@TempDir Path folder) throws IOException {
        super(folder);
        allowReturn();
        token = JoinToken.of(
                        TestIssuer.newKey(), trust.authority(), JoinToken.NO_END, List.of(new HostPort("127.0.0.1", 2)))
                .asEphemeral();
        assertNotNull(issuer.tokens.add(token.terms(trust.authority(), TokenTerms.UNLIMITED), clock.millis()));
        run(1);
    }

    private void runMinutes(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            world.advance(Duration.ofMinutes(1));
            run(60);
        }
    }

    @Test
    void aLongJobRenewsUntilItsTokenIsDeletedAndEndsWithinTheHour() throws IOException {
        for (int minute = 0; minute < 180; minute++) {
            runMinutes(1);
            assertAdmitted();
            assertEquals("", troubles.reason(Trouble.ENROLMENT));
        }
        assertEquals(OptionalLong.of(token.id()), saved().token());
        assertTrue(requests < 30, requests + " requests");

        listed = List.of(address(2));
        issuer.tokens.delete(token.id(), clock.millis());
        runMinutes(60);
        assertTrue(saved().hasLapsed(clock.millis()));
        assertTrouble("the join token was deleted");
    }

    @Test
    void thePassportEarnsNeitherARenewalNorKeys() throws IOException {
        world.advance(Duration.ofMinutes(30));
        assertEquals(Denial.INVALID_PASSPORT, TestIssuer.denied(issuer.renew(key, saved())));

        SealedBox box = new SealedBox();
        Bytes response = issuer.deliver(JoinRequest.of(box.publicKey(), clock.millis(), key, "ada", saved())
                .encode());
        assertInstanceOf(
                JoinResponse.Denied.class,
                new JoinSeal(box.publicKey(), key.publicKey()).open(Objects.requireNonNull(response), box, _ -> true));
    }

    @Test
    void aJobThatMissedARotationGetsTheKeysForItsToken() {
        issuer.keys = TestIssuer.newKeys();
        cutOff = true;
        runMinutes(2);
        assertEquals(issuer.keys.encoded(), keys);
        assertTrue(requests < 15, requests + " requests");
    }

    @Test
    void aPassportThatAnIssuerOfRelease07HasExtendedIsNotAdmitted() throws IOException {
        Credential own = saved();
        assertNull(trust.validate(own));
        assertFalse(own.hasLapsed(clock.millis()));
        Credential month = Credential.issue(
                issuer.key,
                Objects.requireNonNull(own.delegation()),
                key.publicKey(),
                "ada",
                List.of(),
                clock.millis());
        assertTrue(new Credential(month.passport(), month.delegation(), own.formerIssuers()).hasLapsed(clock.millis()));
    }
}

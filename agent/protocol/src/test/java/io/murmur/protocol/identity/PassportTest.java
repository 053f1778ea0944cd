package io.murmur.protocol.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.identity.Passport.ValidationError;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.TestKey;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PassportTest {
    private static final TestKey AUTHORITY = new TestKey(100);

    private final Hasher hasher = new Hasher();
    private final Passport passport = signed(AUTHORITY);

    private Passport signed(TestKey by) {
        Passport unsigned =
                new Passport(new TestKey(1).publicKey(), -5, "agent-1", "team blue", 3, 1_000, 2_000, Bytes.NONE);
        return unsigned.signed(by.sign(unsigned.subject(hasher)));
    }

    private @Nullable ValidationError validate(Passport of, long millis) {
        return of.validate(AUTHORITY.publicKey(), millis, TestKey::verify, hasher);
    }

    @Test
    void isValidOnlyWithinItsPeriod() {
        assertEquals(ValidationError.EARLY, validate(passport, 999));
        assertNull(validate(passport, 1_000));
        assertNull(validate(passport, 1_999));
        assertEquals(ValidationError.EXPIRED, validate(passport, 2_000));
    }

    @Test
    void isInvalidIfAnotherAuthoritySignedIt() {
        assertEquals(ValidationError.FOREIGN, validate(signed(new TestKey(101)), 1_500));
    }

    @Test
    void roundTrips() {
        assertEquals(passport, Passport.read(passport.encode()));
    }

    @Test
    void isInvalidWithAnyBitFlipped() {
        byte[] good = passport.encode().toArray();
        for (int bit = 0; bit < 8 * good.length; bit++) {
            byte[] bad = good.clone();
            bad[bit / 8] ^= (byte) (1 << (bit % 8));
            Passport read = Passport.read(Bytes.of(bad));
            assertNotEquals(passport, read);
            assertEquals(
                    ValidationError.FOREIGN,
                    read == null ? ValidationError.FOREIGN : validate(read, 1_500),
                    "bit " + bit);
        }
    }
}

package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.security.SecureRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/** Either the plaintext or the clock separates the copies of a snapshot. */
class NoncePrefixProperties {
    private final NoncePrefix prefixes = new NoncePrefix(new SecureRandom());

    @Property
    void anotherBitOrNanosecondGivesAnotherPrefix(
            @ForAll @Size(min = 1, max = 1_400) byte[] plain, @ForAll int bit, @ForAll long nanos) {
        long prefix = prefixes.of(plain, 0, plain.length, nanos);
        assertNotEquals(prefix, prefixes.of(plain, 0, plain.length, nanos + 1));

        plain[Math.floorMod(bit >> 3, plain.length)] ^= (byte) (1 << (bit & 7));
        assertNotEquals(prefix, prefixes.of(plain, 0, plain.length, nanos));
    }
}

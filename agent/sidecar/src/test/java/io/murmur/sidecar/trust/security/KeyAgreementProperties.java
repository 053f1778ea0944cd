package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class KeyAgreementProperties {
    @Property(tries = 100)
    void twoAgentsComputeTheSameSecret(@ForAll @Size(32) byte[] first, @ForAll @Size(32) byte[] second) {
        KeyAgreement ada = new KeyAgreement(OwnerKey.of(first, new Hasher()));
        KeyAgreement bob = new KeyAgreement(OwnerKey.of(second, new Hasher()));

        assertNotNull(ada.secretWith(bob.publicKey()));
        assertArrayEquals(ada.secretWith(bob.publicKey()), bob.secretWith(ada.publicKey()));
    }

    @Example
    void keysOfLowOrderAndNonPointsAreRejected() {
        KeyAgreement ada = new KeyAgreement(OwnerKey.of(new byte[32], new Hasher()));

        for (String key : List.of(
                "01" + "00".repeat(31), // order 1
                "01" + "00".repeat(30) + "80", // the same with a sign
                "ee" + "ff".repeat(30) + "7f", // the same, not reduced
                "ec" + "ff".repeat(30) + "7f", // order 2
                "00".repeat(32), // order 4
                "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05", // order 8
                "02" + "00".repeat(31), // not on the curve
                "09")) {
            assertNull(ada.secretWith(Bytes.of(HexFormat.of().parseHex(key))), key);
        }
    }
}

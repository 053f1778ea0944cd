package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.Objects;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** All agents reach the same verdict on a signature, whichever library verifies it. */
class NativeVerifierProperties {
    private final OwnerKey owner = OwnerKey.generate(new SecureRandom(), new Hasher());
    private final PublicKeys keys = new PublicKeys();

    @BeforeContainer
    static void load() {
        assumeTrue(NativeVerifier.load(), "there is no native code for this machine");
    }

    @Property(tries = 200)
    void nativeCodeAcceptsWhatOwnersSign(@ForAll long a, @ForAll long b) {
        Hash subject = Hash.of(a, b, 0, 0);
        byte[] signature = owner.sign(subject).toArray();
        assertTrue(accepts(signature, subject));
        assertTrue(keys.verify(owner.publicKey(), signature, 0, bytes(subject)));
    }

    @Property(tries = 200)
    void bothLibrariesRejectAChangedSignature(@ForAll @IntRange(max = 511) int bit) {
        Hash subject = Hash.of(1, 2, 3, 4);
        byte[] signature = owner.sign(subject).toArray();
        signature[bit / 8] ^= (byte) (1 << bit % 8);
        assertFalse(accepts(signature, subject));
        assertFalse(keys.verify(owner.publicKey(), signature, 0, bytes(subject)));
    }

    /**
     * Libraries disagree on signatures under a small-order key. Bouncy Castle accepts whatever the native code does,
     * and its verdict is final.
     */
    @Property(tries = 100)
    void theVerdictOnASmallOrderKeyIsBouncyCastles(@ForAll long message) {
        byte[] small = new byte[Ed25519.PUBLIC_KEY_SIZE];
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE]; // R has order four, like the key, and S is 0
        byte[] subject = bytes(Hash.of(message, 0, 0, 0));
        Ed25519.PublicPoint point = Ed25519.validatePublicKeyPartialExport(small, 0);
        boolean accepted = point != null && Ed25519.verify(signature, 0, point, subject, 0, subject.length);
        assertEquals(accepted, keys.verify(Bytes.of(small), signature, 0, subject));
    }

    private boolean accepts(byte[] signature, Hash subject) {
        NativeVerifier checks = Objects.requireNonNull(NativeVerifier.ifWorthwhile());
        PublicKey key = Objects.requireNonNull(checks.key(owner.publicKey().toArray()));
        return checks.verify(key, signature, 0, signature.length, bytes(subject));
    }

    private static byte[] bytes(Hash subject) {
        byte[] message = new byte[Hash.BYTES];
        subject.write(message, 0);
        return message;
    }
}

package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class EnvelopeProperties {
    private static final int MTU = 1_200;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String KEY = Keyring.generate(RANDOM);
    private static final String OTHER = Keyring.generate(RANDOM);

    private long nowMillis = 1_000_000_000_000L;
    private final Envelope receiver = envelope("swarm", KEY);

    @Property
    void openReturnsTheSealedDatagram(@ForAll @Size(max = MTU - Envelope.OVERHEAD_BYTES) byte[] datagram) {
        byte[] sealed = seal(envelope("swarm", KEY), datagram);
        assertEquals(OpenResult.OPENED, open(receiver, sealed));
        assertEquals(2, receiver.version());
        assertEquals(datagram.length, receiver.length());
        int end = Envelope.STAMP_BYTES + datagram.length;
        assertArrayEquals(datagram, Arrays.copyOfRange(receiver.plain(), Envelope.STAMP_BYTES, end));
        assertTrue(sealed.length <= MTU);
    }

    @Property
    void rejectsAnyFlippedBit(
            @ForAll @Size(min = 1, max = 200) byte[] datagram,
            @ForAll int position,
            @ForAll @IntRange(max = 7) int bit) {
        byte[] sealed = seal(envelope("swarm", KEY), datagram);
        // aim a third of the flips at the header
        int changed = Math.floorMod(position, 3) == 0
                ? Math.floorMod(position / 3, 25)
                : Math.floorMod(position, sealed.length);
        sealed[changed] ^= (byte) (1 << bit);
        assertNotEquals(OpenResult.OPENED, open(receiver, sealed));
    }

    @Property
    void rejectsTruncatedAndExtendedDatagrams(
            @ForAll @Size(max = 200) byte[] datagram, @ForAll @IntRange(max = 300) int length) {
        byte[] sealed = seal(envelope("swarm", KEY), datagram);
        if (length != sealed.length) {
            assertNotEquals(OpenResult.OPENED, open(receiver, Arrays.copyOf(sealed, length)));
        }
    }

    @Property
    void rejectsRandomBytesWithoutThrowing(
            @ForAll @Size(max = 1_500) byte[] noise, @ForAll @IntRange(min = 1, max = 3) int version) {
        if (noise.length > 0) {
            noise[0] = (byte) version;
        }
        assertNotEquals(OpenResult.OPENED, open(receiver, noise));
    }

    @Example
    void rejectsAReplay() {
        byte[] sealed = seal(envelope("swarm", KEY), new byte[100]);
        assertEquals(OpenResult.OPENED, open(receiver, sealed));
        assertEquals(OpenResult.REPLAYED, open(receiver, sealed));
    }

    @Example
    void distinguishesAnotherSwarmFromAnotherKey() {
        assertEquals(OpenResult.OTHER_SWARM, open(receiver, seal(envelope("other", KEY), new byte[100])));
        assertEquals(OpenResult.OTHER_KEY, open(receiver, seal(envelope("swarm", OTHER), new byte[100])));
    }

    @Example
    void authenticatesTheSwarmsFullName() {
        byte[] sealed = seal(envelope("other", KEY), new byte[100]);
        byte[] mine = seal(envelope("swarm", KEY), new byte[100]);
        System.arraycopy(mine, 1, sealed, 1, 2);
        assertEquals(OpenResult.FORGED, open(receiver, sealed));
    }

    @Example
    void keysRotateWithoutDowntime() {
        Envelope old = envelope("swarm", KEY);
        Envelope both = envelope("swarm", OTHER, KEY);
        Envelope next = envelope("swarm", OTHER);
        assertEquals(OpenResult.OPENED, open(both, seal(old, new byte[10])));
        byte[] fromBoth = seal(both, new byte[10]);
        assertEquals(OpenResult.OPENED, open(next, fromBoth));
        assertEquals(OpenResult.OTHER_KEY, open(old, fromBoth));
    }

    @Example
    void replayWindowsAreBoundedAndTheOldestIsEvicted() {
        Envelope bounded = new Envelope(ring("swarm", KEY), new Envelope.Settings(MTU, 2), RANDOM, () -> 0);
        byte[] first = seal(envelope("swarm", KEY), new byte[1]);
        byte[] last = first;
        assertEquals(OpenResult.OPENED, open(bounded, first));
        for (int i = 0; i < 2; i++) {
            last = seal(envelope("swarm", KEY), new byte[1]);
            assertEquals(OpenResult.OPENED, open(bounded, last));
        }
        assertEquals(OpenResult.REPLAYED, open(bounded, last));
        assertEquals(OpenResult.OPENED, open(bounded, first));
    }

    @Example
    void aSessionsKeyIsDerivedByHkdfFromKeySwarmAndSalt() throws GeneralSecurityException {
        SecretKeySpec key = new SecretKeySpec(Base64.getDecoder().decode(KEY), "AES");
        byte[] salt = new byte[SessionKeys.SALT_BYTES];
        RANDOM.nextBytes(salt);
        byte[] expected = KDF.getInstance("HKDF-SHA256")
                .deriveData(HKDFParameterSpec.ofExtract()
                        .addIKM(key)
                        .addSalt("murmur envelope 2 swarm".getBytes(StandardCharsets.UTF_8))
                        .thenExpand(salt, Keyring.KEY_BYTES));
        assertArrayEquals(
                expected,
                new SessionKeys("murmur envelope 2 ", key, "swarm")
                        .derive(salt, 0)
                        .getEncoded());
    }

    @Example
    void versionTwoCarriesTheSendersWallClock() {
        nowMillis = 1_797_562_800_123L;
        Envelope sender = envelope("swarm", KEY);
        assertEquals(OpenResult.OPENED, open(receiver, seal(sender, new byte[9])));
        assertEquals(nowMillis, receiver.sentMillis());
    }

    @Property
    void theWindowAdmitsEachCounterOnceAndNothingBehindIt(
            @ForAll @Size(max = 300) List<@IntRange(max = 4_000) Integer> counters) {
        ReplayWindow window = new ReplayWindow();
        Set<Integer> seen = new HashSet<>();
        int highest = -1;
        for (int counter : counters) {
            boolean expected = counter > highest || (highest - counter < ReplayWindow.WIDTH && !seen.contains(counter));
            assertEquals(expected, window.admits(counter));
            if (expected) {
                window.markSeen(counter);
                seen.add(counter);
                highest = Math.max(highest, counter);
            }
        }
    }

    private Envelope envelope(String swarm, String... keys) {
        return new Envelope(ring(swarm, keys), new Envelope.Settings(MTU, 64), RANDOM, () -> nowMillis);
    }

    private static Keyring ring(String swarm, String... keys) {
        return Keyring.of(swarm, List.of(keys));
    }

    private static OpenResult open(Envelope envelope, byte[] sealed) {
        return envelope.open(sealed, 0, sealed.length);
    }

    private static byte[] seal(Envelope envelope, byte[] datagram) {
        byte[] lent = new byte[Envelope.STAMP_BYTES + datagram.length];
        System.arraycopy(datagram, 0, lent, Envelope.STAMP_BYTES, datagram.length);
        byte[] sealed = new byte[MTU];
        int length = envelope.seal(2, lent, Envelope.STAMP_BYTES, datagram.length, sealed);
        return Arrays.copyOf(sealed, length);
    }
}

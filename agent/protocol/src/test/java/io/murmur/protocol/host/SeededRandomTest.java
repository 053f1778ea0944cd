package io.murmur.protocol.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Checks that the seed alone determines the numbers. */
class SeededRandomTest {
    /** The first outputs for seed 1234567, from the authors' reference implementation. */
    @Test
    void isSplitMix64() {
        SeededRandom random = new SeededRandom(1_234_567);
        assertEquals(6_457_827_717_110_365_317L, random.nextLong());
        assertEquals(3_203_168_211_198_807_973L, random.nextLong());
        assertEquals(Long.parseUnsignedLong("9817491932198370423"), random.nextLong());
    }

    @Test
    void staysWithinItsBounds() {
        SeededRandom random = new SeededRandom(42);
        int[] counts = new int[7];
        for (int i = 0; i < 70_000; i++) {
            counts[random.nextInt(7)]++;
            double share = random.nextDouble();
            assertTrue(share >= 0 && share < 1);
            long jittered = random.jittered(1_000);
            assertTrue(jittered >= 900 && jittered <= 1_100, "jittered to " + jittered);
        }
        for (int count : counts) {
            assertEquals(10_000, count, 400);
        }
        assertEquals(0, random.nextInt(1));
        assertTrue(random.nextInt(Integer.MAX_VALUE) >= 0);
        assertEquals(0, random.jittered(0));
    }

    @Test
    void differentSeedsGiveDifferentNumbers() {
        assertNotEquals(new SeededRandom(1).nextLong(), new SeededRandom(2).nextLong());
        assertEquals(new SeededRandom(1).nextLong(), new SeededRandom(1).nextLong());
    }
}

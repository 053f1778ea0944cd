package io.murmur.protocol.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** Checks keys that restrict their writers. */
class OwnedNameProperties {
    private final Hasher hasher = new Hasher();

    /** Few agents, so that some are in a list and others are not. Some differ only in the second half. */
    @Provide
    Arbitrary<Writer> agents() {
        return Combinators.combine(
                        Arbitraries.longs().between(-12, 12),
                        Arbitraries.longs().between(-1, 1))
                .as(Writer::new);
    }

    @Provide
    Arbitrary<Set<Writer>> lists() {
        return agents().set().ofMinSize(1).ofMaxSize(OwnedName.WRITERS_MAX);
    }

    @Property
    void aNameAndItsWritersHaveOneKeyInWhateverOrderTheyAreGiven(
            @ForAll("lists") Set<Writer> writers, @ForAll @Size(min = 1, max = 40) byte[] name, @ForAll Random random) {
        List<Writer> shuffled = new ArrayList<>(writers);
        shuffled.add(shuffled.getFirst());
        Collections.shuffle(shuffled, random);
        byte[] key = OwnedName.of(shuffled, name).key();
        assertArrayEquals(OwnedName.of(writers, name).key(), key);
        OwnedName read = OwnedName.read(key);
        assertNotNull(read);
        assertEquals(List.copyOf(new TreeSet<>(writers)), read.writers());
        assertArrayEquals(name, read.name());
        byte[] prefix = OwnedName.of(writers, new byte[0]).key();
        assertTrue(Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length));
    }

    /** A mutated key may be an ordinary key or belong to other writers, but is never a second encoding of the same. */
    @Property(tries = 3000)
    void theEncodingIsCanonical(
            @ForAll("lists") Set<Writer> writers, @ForAll @Size(min = 1, max = 4) byte[] name, @ForAll Random random) {
        byte[] key = OwnedName.of(writers, name).key();
        key[random.nextInt(key.length)] ^= (byte) (1 << random.nextInt(8));
        int length = random.nextBoolean() ? key.length : random.nextInt(key.length) + 1;
        byte[] changed = Arrays.copyOf(key, length);
        OwnedName read = OwnedName.read(changed);
        if (read != null) {
            assertArrayEquals(changed, read.key());
        }
    }

    @Property
    void onlyTheWritersThatAKeyNamesMayWriteIt(
            @ForAll("lists") Set<Writer> writers,
            @ForAll("agents") Writer agent,
            @ForAll @Size(min = 1, max = 40) byte[] name) {
        byte[] key = OwnedName.of(writers, name).key();
        Entry entry = Entry.put(new Origin(1, agent.id(), Scope.SWARM), key, name, hasher);
        assertEquals(writers.stream().anyMatch(writer -> writer.id() == agent.id()), entry.isAuthorised());
        assertEquals(writers.contains(agent), OwnedName.admits(key, Hash.of(agent.id(), agent.rest(), 3, 4)));
    }

    @Property
    void anyAgentMayWriteAnUnownedKey(@ForAll @Size(min = 1, max = 80) byte[] key, @ForAll long agent) {
        key[0] |= 1;
        assertNull(OwnedName.read(key));
        assertTrue(
                Entry.tombstone(new Origin(1, agent, Scope.SWARM), key, hasher).isAuthorised());
        assertTrue(OwnedName.admits(key, Hash.of(agent, 0, 0, 0)));
    }

    @Example
    void theLongestListLeavesHalfOfAKeyForTheName() {
        List<Writer> most = writers(OwnedName.WRITERS_MAX);
        int listed = OwnedName.of(most, new byte[0]).key().length;
        assertTrue(listed <= Limits.KEY_BYTES_CEILING / 2 + 3);
        assertThrows(IllegalArgumentException.class, () -> OwnedName.of(writers(17), new byte[1]));
        assertThrows(IllegalArgumentException.class, () -> OwnedName.of(List.of(), new byte[1]));
    }

    @Example
    void recognisesReservedNames() {
        assertTrue(OwnedName.of(writers(1), Samples.bytes("murmur/voter")).isReserved());
        assertTrue(OwnedName.of(writers(2), Samples.bytes("murmur/")).isReserved());
        assertFalse(OwnedName.of(writers(1), Samples.bytes("murmur")).isReserved());
    }

    /** This encoding is released and must not change. */
    @Example
    void keysHaveTheDocumentedEncoding() {
        Writer ada = Writer.parse("00112233445566778899aabbccddeeff");
        Writer ben = Writer.parse("ff112233445566778899AABBCCDDEEFF");
        assertEquals("00112233445566778899aabbccddeeff", ada.hex());
        assertKey("0001" + ada.hex() + "61", ada);
        assertKey("000202" + ada.hex() + ben.hex() + "61", ben, ada);
    }

    private static void assertKey(String hex, Writer... writers) {
        byte[] key = OwnedName.of(List.of(writers), Samples.bytes("a")).key();
        assertEquals(hex, HexFormat.of().formatHex(key));
    }

    private static List<Writer> writers(int count) {
        return LongStream.range(0, count).mapToObj(id -> new Writer(id, 0)).toList();
    }
}

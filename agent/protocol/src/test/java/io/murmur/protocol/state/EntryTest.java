package io.murmur.protocol.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class EntryTest {

    private static final Origin ORIGIN = new Origin(Version.of(0x0123456789abL, 0xcdef), 0xfedcL, Scope.SWARM);

    private final Hasher hasher = new Hasher();

    @Test
    void hasTheDocumentedLayout() {
        Entry entry =
                Entry.put(ORIGIN, new byte[] {0x6b}, new byte[] {1, 2}, hasher).sealed(new byte[] {9, 8, 7});
        assertEquals(
                "03" + "0123456789abcdef" + "000000000000fedc" + "08" + "0001" + "0002" + "6b" + "0102" + "090807",
                hex(entry));
        assertEquals(
                "00" + "0123456789abcdef" + "000000000000fedc" + "0a" + "0001" + "0000" + "6b",
                hex(Entry.tombstone(ORIGIN, new byte[] {0x6b}, hasher)));
    }

    @Test
    void aReferenceHoldsTheHashAndTheLengthOfItsValue() {
        Hash content = hasher.value(new byte[100_000], 0, 100_000);
        Entry entry = Entry.reference(ORIGIN, new byte[] {1}, content, 100_000, hasher);
        assertEquals(content, entry.reference());
        assertEquals(100_000, entry.referenceBytes());
        assertEquals(0, entry.value().length);
        Entry tombstone = Entry.tombstone(ORIGIN, new byte[] {1}, hasher);
        assertThrows(IllegalStateException.class, tombstone::reference);
        assertThrows(IllegalStateException.class, tombstone::referenceBytes);
    }

    @Test
    void formatsOnlyPrintableKeysAsText() {
        assertEquals("grüße/1", text("grüße/1".getBytes(StandardCharsets.UTF_8)));
        assertEquals("0xff01", text(new byte[] {-1, 1}));
        assertEquals("0x610a", text(new byte[] {'a', '\n'}));
    }

    @Test
    void reportsWhyAnEncodingIsMalformed() {
        byte[] good = HexFormat.of().parseHex("000123456789abcdef000000000000fedc080001000261" + "0102");
        assertEquals(EntryError.LENGTH, errorWith(good, 0, 1));
        assertEquals(EntryError.VERSION, errorWith(good, 1, 0x81));
        assertEquals(EntryError.KIND, errorWith(good, 17, 3));
        assertEquals(EntryError.KIND, errorWith(good, 17, 12));
        assertEquals(EntryError.VALUE, errorWith(good, 17, 1));
        assertEquals(EntryError.VALUE, errorWith(good, 17, 2));
        byte[] keyless = good.clone();
        keyless[19] = 0;
        assertEquals(EntryError.KEY, errorWith(keyless, 21, 3));
        byte[] longer = Arrays.copyOf(good, good.length + Entry.SEAL_BYTES_MAX + 1);
        assertEquals(EntryError.SEAL, errorWith(longer, 0, Entry.SEAL_BYTES_MAX + 1));
        byte[] timeless = good.clone();
        Arrays.fill(timeless, 1, 9, (byte) 0);
        assertEquals(EntryError.VERSION, errorWith(timeless, 9, 0));
    }

    @Test
    void rejectsAReferenceWithoutAPositiveLength() {
        Entry entry = Entry.reference(ORIGIN, new byte[] {1}, Hash.ZERO, 1, hasher);
        byte[] bytes = HexFormat.of().parseHex(hex(entry));
        assertEquals(EntryError.VALUE, errorWith(bytes, bytes.length - 1, 0));
        assertEquals(EntryError.VALUE, errorWith(bytes, bytes.length - 8, 0x80));
    }

    @Test
    void rejectsFieldsThatCouldNotBeDecoded() {
        byte[] key = new byte[1];
        assertThrows(IllegalArgumentException.class, () -> Entry.tombstone(ORIGIN, new byte[0], hasher));
        assertThrows(IllegalArgumentException.class, () -> Entry.tombstone(ORIGIN, new byte[513], hasher));
        assertThrows(IllegalArgumentException.class, () -> Entry.put(ORIGIN, key, new byte[16_385], hasher));
        assertThrows(IllegalArgumentException.class, () -> Entry.reference(ORIGIN, key, Hash.ZERO, 0, hasher));
        Entry entry = Entry.tombstone(ORIGIN, key, hasher);
        assertThrows(IllegalArgumentException.class, () -> entry.sealed(new byte[Entry.SEAL_BYTES_MAX + 1]));
        assertThrows(IllegalArgumentException.class, () -> new Origin(Version.NEVER, 1, Scope.AGENT));
    }

    private EntryError errorWith(byte[] good, int at, int value) {
        byte[] bytes = good.clone();
        bytes[at] = (byte) value;
        return switch (Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT)) {
            case Entry.Decoding.Malformed(EntryError error) -> error;
            case Entry.Decoding.Decoded(Entry entry) -> throw new AssertionError("decoded " + entry);
        };
    }

    private String text(byte[] key) {
        return Entry.tombstone(ORIGIN, key, hasher).keyText();
    }

    private static String hex(Entry entry) {
        byte[] bytes = entry.encode();
        return HexFormat.of().formatHex(bytes);
    }
}

package io.murmur.crdt.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PartsTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String MARKER = "00036d75726d75722f";

    private final Hasher hasher = new Hasher();
    private long version;

    private Entry entry(String keyHex, String valueHex) {
        return Entry.put(origin(Scope.SWARM), HEX.parseHex(keyHex), HEX.parseHex(valueHex), hasher);
    }

    @Test
    void aPartHasTheLaneOfItsNameUpToTheFirstSlash() {
        assertEquals(lane("billing", "a"), lane("billing", "b/c"));
        assertEquals(lane("billing/open", ""), lane("billing/paid", "a"));
        assertNotEquals(lane("billing/open", "a"), lane("shop/open", "a"));
        assertNotEquals(lane("billing", "a"), lane("shop", "a"));
    }

    private static int lane(String name, String rest) {
        return Lane.of(PartKey.of(ValueKind.SET, name, Swarm.bytes(rest)), 1);
    }

    private Origin origin(Scope scope) {
        return new Origin(++version, 7, scope);
    }

    private static String hex(Bytes bytes) {
        return HEX.formatHex(bytes.toArray());
    }

    @Test
    void theFormatIsStable() {
        String key = MARKER + "03" + "016d" + "c3a9" + "0000000000000009";
        String value = "01" + "0000000000000008" + "76";
        assertEquals(key, hex(Part.key(ValueKind.MAP, "m", "é", 9)));
        assertEquals(value, hex(Part.encode(List.of(8L), Bytes.of(Swarm.bytes("v")))));
        assertEquals(MARKER + "02" + "0173" + "65" + "0000000000000009", hex(Part.key(ValueKind.SET, "s", "e", 9)));
        assertEquals(MARKER + "04" + "0178" + "7fffffffffffffff", hex(Part.key(ValueKind.MAXIMUM, "x", -1)));
        assertEquals(MARKER + "05" + "0178" + "8000000000000001", hex(Part.key(ValueKind.MINIMUM, "x", 1)));

        Part part = Objects.requireNonNull(Part.read(entry(key, value)));
        assertEquals(
                List.of("m", "é", 9L, List.of(8L), "76"),
                List.of(part.name(), part.text(), part.tag(), part.superseded(), hex(part.value())));
    }

    @Test
    void malformedPartsAreIgnored() {
        String tag = "0000000000000009";
        String set = MARKER + "02017365" + tag;
        assertNotNull(Part.read(entry(set, "00")));
        List<Entry> malformed = List.of(
                entry(MARKER, ""),
                entry(MARKER + "09017365" + tag, "00"), // unknown kind
                entry(MARKER + "02ff7365" + tag, "00"), // the name overruns the key
                entry(MARKER + "020065" + tag, "00"), // no name
                entry(MARKER + "02010a65" + tag, "00"), // a line feed as the name
                entry(MARKER + "020173" + tag, "00"), // no element
                entry(MARKER + "020173ff" + tag, "00"), // not UTF-8
                entry(set, ""),
                entry(set, "01"), // a tag is missing
                entry(set, "0076"), // a value in a set
                entry(MARKER + "03017365" + tag, "ff" + tag.repeat(255)),
                entry(MARKER + "040178" + "01", ""),
                entry(MARKER + "040178" + tag, "00"),
                Entry.put(origin(Scope.GROUP), HEX.parseHex(set), new byte[1], hasher),
                Entry.reference(origin(Scope.SWARM), HEX.parseHex(set), Hash.ZERO, 1, hasher));
        malformed.forEach(entry -> assertNull(Part.read(entry), entry::toString));
    }

    @Test
    void theIndexFollowsAStateThroughAdditionsAndDeletions() {
        Random random = new Random(1);
        State state = State.empty(Limits.DEFAULT);
        Parts parts = Parts.NONE;
        TreeSet<String> model = new TreeSet<>();
        for (int step = 0; step < 3_000; step++) {
            String element = Integer.toString(random.nextInt(300));
            byte[] key = Part.key(ValueKind.SET, "s", element, 1).toArray();
            boolean add = random.nextInt(3_000) > step;
            boolean _ = add ? model.add(element) : model.remove(element);
            state = state.apply(List.of(
                    add
                            ? Entry.put(origin(Scope.SWARM), key, new byte[1], hasher)
                            : Entry.tombstone(origin(Scope.SWARM), key, hasher)));
            if (random.nextInt(4) == 0) {
                state = state.collect(version);
                parts = parts.after(state);
                assertEquals(model.size(), parts.size(ValueKind.SET, "s"));
                assertEquals(
                        model.tailSet(element, false).stream().limit(20).toList(),
                        parts.page(ValueKind.SET, "s", Bytes.of(Swarm.bytes(element)), 20).stream()
                                .map(each -> each.getFirst().text())
                                .toList());
            }
        }
    }

    @Test
    void theTreeStaysBalancedWhateverTheOrderOfKeys() {
        Random random = new Random(2);
        ByteTree<Integer> tree = null;
        for (int step = 0; step < 30_000; step++) {
            int key = step < 10_000 ? step : step < 20_000 ? 40_000 - step : random.nextInt(30_000);
            tree = ByteTree.with(
                    tree,
                    new byte[] {(byte) (key >> 8), (byte) key},
                    step < 20_000 || step % 3 == 0 ? Integer.valueOf(key) : null);
            assertTrue(ByteTree.height(tree) <= 1.45 * Math.log(ByteTree.size(tree) + 2) / Math.log(2));
        }
    }
}

package io.murmur.hierarchical.query.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** Messages, patches and tables of names mean what was written, and other input is rejected without an exception. */
class IndexCodecProperties {
    private static final LookupStatus STATUS =
            new LookupStatus(9, 8, true, new Coverage(5, 4, 3, 0, true), LookupStatus.Freshness.STALE, 7);

    @Provide
    Arbitrary<IndexMessage> messages() {
        return Arbitraries.of(
                        new Topic(Topic.Kind.NAMES, 0, 1, ""), new Topic(Topic.Kind.NEAREST, 7, -1, "x".repeat(63)))
                .flatMap(topic -> Arbitraries.longs()
                        .flatMap(number -> Arbitraries.<IndexMessage>of(
                                new IndexMessage.Subscribe(topic, number, 2, -1, true),
                                new IndexMessage.Working(topic),
                                new IndexMessage.Current(topic, STATUS, number, false),
                                new IndexMessage.Part(
                                        topic,
                                        STATUS,
                                        1,
                                        number,
                                        63,
                                        64,
                                        Bytes.of(new byte[IndexMessage.PART_BYTES])))));
    }

    @Property(tries = 50)
    void readsWhatWasWrittenAndNoPrefixOfIt(@ForAll("messages") IndexMessage message) {
        Bytes bytes = IndexCodec.write(message);
        assertTrue(bytes.length() <= DatagramLayout.EXTENSION_BODY_BYTES);
        assertEquals(message, IndexCodec.read(bytes));
        for (int length = 0; length < bytes.length(); length++) {
            assertNull(IndexCodec.read(bytes.part(0, length)));
        }
    }

    @Property
    void aPatchCarriesOnlyWhatChanged(@ForAll byte[] head, @ForAll byte[] inserted, @ForAll byte[] tail) {
        Bytes without =
                new RecordWriter().bytes(Bytes.of(head)).bytes(Bytes.of(tail)).toBytes();
        Bytes with = new RecordWriter()
                .bytes(Bytes.of(head))
                .bytes(Bytes.of(inserted))
                .bytes(Bytes.of(tail))
                .toBytes();
        assertEquals(with, Patch.apply(without, Patch.between(without, with)));
        assertEquals(without, Patch.apply(with, Patch.between(with, without)));
        assertEquals(4 + inserted.length, Patch.between(without, with).length());
    }

    @Property
    void arbitraryBytesAreNoListOfInstances(@ForAll @Size(min = 1, max = 30) byte[] bytes) {
        assertFalse(Sample.isValid(Bytes.of(bytes)));
    }

    @Example
    void aTruncatedTableKnowsANameExactlyOrNotAtAll() {
        int names = NameTable.NAMES_MAX + 500;
        List<InstanceRow> rows = IntStream.range(0, names)
                .mapToObj(i -> new InstanceRow(1, 1, Zone.NONE, "s" + i, "", 1, true, Bytes.NONE, Map.of()))
                .toList();
        NameTable sum = NameTable.sum(List.of(NameTable.of(rows), NameTable.of(rows.subList(0, 100))));
        assertTrue(sum.truncated() && NameTable.isValid(sum.body()));
        int unknown = 0;
        for (int i = 0; i < names; i++) {
            NameTable.Count count = sum.find(NameTable.hash("s" + i));
            unknown += count == null ? 1 : 0;
            assertTrue(count == null || count.instances() == (i < 100 ? 2 : 1));
        }
        assertEquals(500, unknown);
    }

    @Example
    void constantsKeepTheirCodes() {
        assertEquals("[NAMES, BELOW, NEAREST]", Arrays.toString(Topic.Kind.values()));
        assertEquals("[CURRENT, STALE, UNKNOWN]", Arrays.toString(LookupStatus.Freshness.values()));
    }
}

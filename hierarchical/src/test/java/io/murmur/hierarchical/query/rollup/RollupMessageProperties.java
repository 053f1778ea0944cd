package io.murmur.hierarchical.query.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.Message;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class RollupMessageProperties {
    @Provide
    Arbitrary<Map<String, Long>> rows() {
        return Arbitraries.maps(
                        Arbitraries.strings().withChars("abé€").ofMinLength(1).ofMaxLength(170), Arbitraries.longs())
                .ofMaxSize(40);
    }

    private static Bytes encoded(SortedMap<String, Long> rows) {
        return ((Message.Extension) new RollupMessage.Gauges(7, true, rows).wrap()).body();
    }

    @Example
    void theFormatIsFixed() {
        assertEquals(
                "0e03" + "0000000000000007" + "0002" + "0004" + "6162" + "d804" + "0202" + "63" + "01",
                HexFormat.of()
                        .formatHex(encoded(new TreeMap<>(Map.of("ab", 300L, "ac", -1L)))
                                .toArray()));
    }

    @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
    void rowsArriveUnchangedInMessagesThatFitADatagram(@ForAll("rows") Map<String, Long> rows) {
        Map<String, Long> read = new TreeMap<>();
        for (SortedMap<String, Long> part : Rows.split(new TreeMap<>(rows))) {
            assertTrue(encoded(part).length() + 16 <= DatagramLayout.MESSAGES_BYTES);
            assertEquals(new RollupMessage.Gauges(7, true, part), RollupMessage.read(encoded(part)));
            read.putAll(part);
        }
        assertEquals(rows, read);
    }

    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    void aChangedMessageIsMalformedOrWithinTheBounds(
            @ForAll("rows") Map<String, Long> rows, @ForAll int at, @ForAll byte value) {
        byte[] bytes = encoded(new TreeMap<>(rows)).toArray();
        bytes[Math.floorMod(at, bytes.length)] = value;

        if (RollupMessage.read(Bytes.of(bytes)) instanceof RollupMessage.Gauges gauges) {
            assertTrue(gauges.rows().keySet().stream()
                    .allMatch(name -> !name.isEmpty() && name.length() <= Figures.NAME_BYTES_MAX));
        }
    }
}

package io.murmur.hierarchical.query.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes values by the names of their series. A name omits the prefix that it shares with the one before, so agents
 * need no common table of series, which would differ between releases.
 */
final class Rows {
    /** The room for rows in a message that fits any datagram. */
    private static final int BYTES_MAX = 1_024;

    private Rows() {}

    /** Divides rows into as many messages as they need. */
    static List<SortedMap<String, Long>> split(SortedMap<String, Long> rows) {
        List<SortedMap<String, Long>> parts = new ArrayList<>();
        RecordWriter written = new RecordWriter();
        byte[] previous = {};
        for (Map.Entry<String, Long> row : rows.entrySet()) {
            previous = write(row, previous, written);
            if (parts.isEmpty() || written.length() > BYTES_MAX) {
                parts.add(new TreeMap<>());
                written = new RecordWriter();
                previous = write(row, new byte[0], written);
            }
            parts.getLast().put(row.getKey(), row.getValue());
        }
        return parts;
    }

    static void write(SortedMap<String, Long> rows, RecordWriter to) {
        to.u16(rows.size());
        byte[] previous = {};
        for (Map.Entry<String, Long> row : rows.entrySet()) {
            previous = write(row, previous, to);
        }
    }

    private static byte[] write(Map.Entry<String, Long> row, byte[] previous, RecordWriter to) {
        byte[] name = row.getKey().getBytes(UTF_8);
        int shared = Math.max(0, Arrays.mismatch(name, previous));
        number(shared, to);
        number(name.length - shared, to);
        to.bytes(Bytes.copyOf(name, shared, name.length - shared));
        number(row.getValue(), to);
        return name;
    }

    /** Reads rows. A value below {@code least} is an error. */
    static SortedMap<String, Long> read(RecordReader from, long least) {
        SortedMap<String, Long> rows = new TreeMap<>();
        byte[] name = {};
        for (int left = from.u16(); left > 0; left--) {
            long shared = number(from);
            long length = number(from);
            if (shared < 0 || shared > name.length || length < 1 || length > Figures.NAME_BYTES_MAX - shared) {
                from.check(false);
                break;
            }
            name = Arrays.copyOf(name, (int) (shared + length));
            from.bytes((int) length).copyTo(name, (int) shared);
            String series = new String(name, UTF_8);
            long value = number(from);
            from.check(value >= least && series.indexOf('\uFFFD') < 0 && rows.put(series, value) == null);
        }
        return rows;
    }

    /** Writes a zigzag varint. */
    private static void number(long value, RecordWriter to) {
        long bits = (value << 1) ^ (value >> 63);
        for (; bits >>> 7 != 0; bits >>>= 7) {
            to.u8((int) bits | 0x80);
        }
        to.u8((int) bits);
    }

    private static long number(RecordReader from) {
        long bits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = from.u8();
            bits |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
        from.check(false);
        return 0;
    }
}

package io.murmur.telemetry.recent;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A span that has ended, without its trace id.
 *
 * @param parent 0 if it has none
 * @param startNanos since the Unix epoch, by its agent's clock
 * @param attributes the values are strings, longs, doubles and booleans
 */
public record BufferedSpan(
        long id,
        long parent,
        String name,
        SpanKind kind,
        long startNanos,
        long endNanos,
        boolean failed,
        Map<String, Object> attributes,
        List<Link> links) {

    /** The year 2116. Differences and sums of times below it cannot overflow. */
    public static final long NANOS_MAX = 1L << 62;

    private static final int TEXT_BYTES_MAX = 0xFFFF;
    /** The order is that of OTLP, which counts from 1. */
    private static final List<SpanKind> KINDS =
            List.of(SpanKind.INTERNAL, SpanKind.SERVER, SpanKind.CLIENT, SpanKind.PRODUCER, SpanKind.CONSUMER);

    public record Link(String trace, long span) {}

    /** Returns the kind's number in OTLP. */
    public int kindNumber() {
        return KINDS.indexOf(kind) + 1;
    }

    /** Returns an attribute as text, or null. */
    public @Nullable String text(AttributeKey<?> key) {
        Object value = attributes.get(key.getKey());
        return value == null ? null : value.toString();
    }

    public BufferedSpan with(Map<String, Object> others) {
        return new BufferedSpan(id, parent, name, kind, startNanos, endNanos, failed, others, links);
    }

    public RecordWriter write(RecordWriter to) {
        to.u64(id).u64(parent).text(name).u8(kindNumber()).u64(startNanos).u64(endNanos);
        write(to.u8(failed ? 1 : 0), attributes).u16(links.size());
        for (Link link : links) {
            to.u64(HexFormat.fromHexDigitsToLong(link.trace, 0, 16))
                    .u64(HexFormat.fromHexDigitsToLong(link.trace, 16, 32))
                    .u64(link.span);
        }
        return to;
    }

    public static RecordWriter write(RecordWriter to, Map<String, Object> attributes) {
        to.u16(attributes.size());
        attributes.forEach((key, value) -> {
            to.text(key);
            switch (value) {
                case Long number -> to.u8(1).u64(number);
                case Double number -> to.u8(2).u64(Double.doubleToLongBits(number));
                case Boolean flag -> to.u8(3).u8(flag ? 1 : 0);
                default -> to.u8(0).text(value.toString());
            }
        });
        return to;
    }

    /** Reads a span. A malformed one fails the reader's check. */
    public static BufferedSpan read(RecordReader from) {
        BufferedSpan span = new BufferedSpan(
                from.u64(),
                from.u64(),
                from.text(TEXT_BYTES_MAX),
                KINDS.get(Math.clamp(from.u8(), 1, KINDS.size()) - 1),
                from.u64(),
                from.u64(),
                from.u8() != 0,
                readAttributes(from),
                from.list(from.u16(), in -> new Link(hex(in.u64()) + hex(in.u64()), in.u64())));
        from.check(span.id != 0 && span.startNanos >= 0);
        from.check(span.startNanos <= span.endNanos && span.endNanos < NANOS_MAX);
        return span;
    }

    private static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    public static Map<String, Object> readAttributes(RecordReader from) {
        Map<String, Object> attributes = new TreeMap<>();
        from.list(from.u16(), in -> Map.entry(in.text(TEXT_BYTES_MAX), readValue(in)))
                .forEach(each -> attributes.put(each.getKey(), each.getValue()));
        return attributes;
    }

    private static Object readValue(RecordReader from) {
        int type = from.u8();
        from.check(type <= 3);
        return switch (type) {
            case 1 -> from.u64();
            case 2 -> Double.longBitsToDouble(from.u64());
            case 3 -> from.u8() != 0;
            default -> from.text(TEXT_BYTES_MAX);
        };
    }
}

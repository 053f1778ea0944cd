package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one run of one agent has added to a counter in one period.
 *
 * <pre>
 * rest of the key  1, end (u64), writer (u64), tag (u64)
 * value            additions (u64), sum (i128), count (u8), that many receipts (u64, i64)
 * </pre>
 *
 * <p>An ephemeral member's share is <em>short</em>: it closes before its period ends, and is then folded into the
 * period's <em>subtotal</em>. Both have a marked tag, with the seconds from their close to the period's end, and any number
 * as the writer. Readers that do not know the marks add them like other shares.
 *
 * @param endMillis when the period ends, in Unix milliseconds
 * @param tag random, so that an agent with a restored backup never overwrites a share with an older total
 * @param receipts those of the latest additions with an id. They are saved together with the total, so a retry after a
 *     crash counts only if the first attempt was lost.
 */
record Share(long endMillis, long writer, long tag, Total total, List<Receipt> receipts) {
    static final int RECEIPTS_MAX = 32;
    private static final int TYPE = 1;
    private static final long SECONDS = 0xFF_FFFF;
    private static final long SHORT = 0x5407_E9E3_01L << 24;
    private static final long SUBTOTAL = 0x5407_E9E3_02L << 24;

    /** Returns an empty short share, which closes within a second of a time, and not after its period. */
    static Share closingAt(long closeMillis, long endMillis, long nonce) {
        long seconds = Math.clamp((endMillis - closeMillis) / 1_000, 0, SECONDS);
        return new Share(endMillis, nonce, SHORT | seconds, Total.ZERO, List.of());
    }

    boolean isShort() {
        return (tag & ~SECONDS) == SHORT;
    }

    boolean isSubtotal() {
        return (tag & ~SECONDS) == SUBTOTAL;
    }

    static boolean isSubtotal(Part part) {
        Share share = part.entry().isTombstone() ? null : read(part);
        return share != null && share.isSubtotal();
    }

    /** Returns when this share stops growing. A subtotal covers the short shares that close by then. */
    long closeMillis() {
        return isShort() || isSubtotal() ? endMillis - (tag & SECONDS) * 1_000 : endMillis;
    }

    /** Returns the subtotal of this short share or subtotal, and a short share. Equal subtotals have one key. */
    Share folding(Share other) {
        return subtotal(Math.min(tag & SECONDS, other.tag & SECONDS), total.plus(other.total));
    }

    /** Returns the subtotal of this short share alone. */
    Share folded() {
        return subtotal(tag & SECONDS, total);
    }

    private Share subtotal(long seconds, Total sum) {
        return new Share(
                endMillis,
                SplitMix64.mix(sum.additions(), sum.sum().longValue(), 0),
                SUBTOTAL | seconds,
                sum,
                List.of());
    }

    /** Returns whether this subtotal includes a short share of its period, or supersedes another subtotal. */
    boolean covers(Share other) {
        return other.isShort()
                ? other.closeMillis() <= closeMillis()
                : other.isSubtotal() && asBase().compareTo(other.asBase()) > 0;
    }

    private Base asBase() {
        return new Base(closeMillis(), total);
    }

    /** Decodes a part of a counter. Returns null unless it is a well-formed share. */
    static @Nullable Share read(Part part) {
        RecordReader key = new RecordReader(part.element());
        if (key.u8() != TYPE) {
            return null;
        }
        RecordReader value = new RecordReader(Bytes.of(part.entry().value()));
        Total total = Total.read(value);
        int count = value.u8();
        value.check(count <= RECEIPTS_MAX);
        List<Receipt> receipts = value.list(count, from -> new Receipt(from.u64(), from.u64()));
        Share share = new Share(key.u64(), key.u64(), key.u64(), total, receipts);
        return key.isComplete() && value.isComplete() && share.endMillis > 0 ? share : null;
    }

    Share plus(long amount, @Nullable Receipt receipt) {
        List<Receipt> latest = receipts;
        if (receipt != null) {
            latest = new ArrayList<>(receipts.subList(receipts.size() < RECEIPTS_MAX ? 0 : 1, receipts.size()));
            latest.add(receipt);
        }
        return new Share(endMillis, writer, tag, total.plus(amount), latest);
    }

    boolean hasKeyOf(Share other) {
        return tag == other.tag && writer == other.writer && endMillis == other.endMillis;
    }

    /** Returns the rest of the key. */
    Bytes element() {
        return new RecordWriter().u8(TYPE).u64(endMillis).u64(writer).u64(tag).toBytes();
    }

    byte[] key(String name) {
        return PartKey.of(ValueKind.COUNTER, name, element().toArray());
    }

    byte[] value() {
        RecordWriter value = total.write(new RecordWriter()).u8(receipts.size());
        receipts.forEach(receipt -> value.u64(receipt.fingerprint()).u64(receipt.amount()));
        return value.toArray();
    }
}

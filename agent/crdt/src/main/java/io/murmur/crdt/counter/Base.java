package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The total of all shares whose periods end at or before a horizon.
 *
 * <pre>
 * rest of the key  2, horizon (u64), additions (u64), sum (i128)
 * value            empty
 * </pre>
 * The key holds everything, so agents that fold the same shares write the same key, and no base overwrites another.
 *
 * <p>A base does not list its shares, because the list would grow with every writer. A share that first arrives after a
 * base has passed its period is therefore lost.
 *
 * @param horizonMillis in Unix milliseconds
 */
record Base(long horizonMillis, Total total) implements Comparable<Base> {
    /** The base of a counter that has never been folded. */
    static final Base NONE = new Base(0, Total.ZERO);

    static final int TYPE = 2;

    /** Decodes a part of a counter. Returns null unless it is a well-formed base. */
    static @Nullable Base read(Part part) {
        RecordReader key = new RecordReader(part.element());
        if (key.u8() != TYPE) {
            return null;
        }
        Base base = new Base(key.u64(), Total.read(key));
        boolean isTime = base.horizonMillis > 0 && base.horizonMillis <= Version.MILLIS_MAX;
        return key.isComplete() && isTime && part.entry().valueLength() == 0 ? base : null;
    }

    boolean covers(Share share) {
        return share.endMillis() <= horizonMillis;
    }

    Base plus(Share share) {
        return new Base(Math.max(horizonMillis, share.endMillis()), total.plus(share.total()));
    }

    byte[] key(String name) {
        byte[] rest =
                total.write(new RecordWriter().u8(TYPE).u64(horizonMillis)).toArray();
        return PartKey.of(ValueKind.COUNTER, name, rest);
    }

    /**
     * Orders bases by their additions. Each fold adds some, so the latest base is the greatest. If two sides of a very
     * long partition both folded, the greater base is the one that loses fewer additions.
     */
    @Override
    public int compareTo(Base other) {
        return Comparator.<Base>comparingLong(base -> base.total.additions())
                .thenComparingLong(Base::horizonMillis)
                .thenComparing(base -> base.total.sum())
                .compare(this, other);
    }
}

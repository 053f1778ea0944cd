package io.murmur.protocol.sync;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The periods in which a state was replicated, by its holder or by the agents that it synchronised with. The holder may
 * never have received an entry that was written at another time, so lacking it does not mean that it was deleted.
 *
 * @param periods disjoint and ascending; at most {@value #PERIODS_MAX}, so the oldest gaps are closed
 * @param heardVersion the version above which the holder's writes are offline writes: it has not sent them, or has
 *     heard from no peer since
 * @param refused whether the holder is {@link SyncState#INCOMPLETE}. A host saves this and the version with the
 *     periods, but they are not part of their encoding
 */
public record History(List<Period> periods, long heardVersion, boolean refused) {
    /** The history of a new agent. */
    public static final History NONE = new History(List.of());

    /** The content id under which an agent serves its history. */
    public static final Hash CONTENT = Hash.of(0, 0, 0, 1);

    private static final int PERIODS_MAX = 8;

    public History {
        assert periods.stream().allMatch(period -> period.fromMillis <= period.toMillis)
                : "a period ends before it begins";
    }

    public History(List<Period> periods) {
        this(periods, Version.NEVER, false);
    }

    /** A period in Unix milliseconds, including both ends. */
    public record Period(long fromMillis, long toMillis) {}

    /** Returns the history that is assumed for a state of an older release: one without gaps. */
    static History until(long millis) {
        return NONE.with(0, millis);
    }

    boolean isEmpty() {
        return periods.isEmpty();
    }

    /** Returns the end of the last period, or 0. */
    public long endMillis() {
        return periods.isEmpty() ? 0 : periods.getLast().toMillis;
    }

    /** Adds a period. Its start is capped at its end, because the clock may have been set back in between. */
    History with(long fromMillis, long toMillis) {
        return union(new History(List.of(new Period(Math.min(fromMillis, toMillis), toMillis))));
    }

    public History union(History other) {
        List<Period> merged = new ArrayList<>();
        Stream.concat(periods.stream(), other.periods.stream())
                .sorted(Comparator.comparingLong(Period::fromMillis))
                .forEach(next -> {
                    if (merged.isEmpty() || merged.getLast().toMillis < next.fromMillis) {
                        merged.add(next);
                    } else {
                        Period last = merged.removeLast();
                        merged.add(new Period(last.fromMillis, Math.max(last.toMillis, next.toMillis)));
                    }
                });
        while (merged.size() > PERIODS_MAX) {
            merged.addFirst(new Period(merged.removeFirst().fromMillis, merged.removeFirst().toMillis));
        }
        return new History(List.copyOf(merged));
    }

    /** Returns the part up to a time. */
    public History upTo(long millis) {
        return new History(periods.stream()
                .filter(period -> period.fromMillis <= millis)
                .map(period -> new Period(period.fromMillis, Math.min(period.toMillis, millis)))
                .toList());
    }

    /** Returns the end of the last period that began by a time, or 0. */
    public long endOfPeriodAt(long millis) {
        return periods.stream()
                .filter(period -> period.fromMillis <= millis)
                .mapToLong(Period::toMillis)
                .max()
                .orElse(0);
    }

    /** Returns the start of the first gap that ended after a time, or {@link Long#MAX_VALUE}. */
    public long gapAfter(long millis) {
        for (int i = 1; i < periods.size(); i++) {
            if (periods.get(i).fromMillis > millis) {
                return periods.get(i - 1).toMillis;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Encodes a u8 count, and both ends of each period as u64. */
    public Bytes bytes() {
        RecordWriter to = new RecordWriter().u8(periods.size());
        periods.forEach(period -> to.u64(period.fromMillis).u64(period.toMillis));
        return to.toBytes();
    }

    /** Decodes what {@link #bytes} wrote. Returns null if it is malformed. */
    public static @Nullable History read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        int count = from.u8();
        from.check(count <= PERIODS_MAX);
        List<Period> periods = from.list(count, each -> new Period(each.u64(), each.u64()));
        periods.forEach(period -> from.check(period.fromMillis >= 0
                && period.fromMillis <= period.toMillis
                && period.toMillis <= Version.MILLIS_MAX));
        return from.isComplete() ? NONE.union(new History(periods)) : null;
    }
}

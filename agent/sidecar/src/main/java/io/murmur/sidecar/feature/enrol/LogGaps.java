package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tokens whose enrolments a full log has dropped.
 *
 * @param ids of the current authority's unlimited tokens, {@link #OTHERS} for any other token, and the id of the
 *     current authority for all tokens. Replacing the authority turns them all into {@link #OTHERS}
 */
record LogGaps(Set<Long> ids) {
    static final LogGaps NONE = new LogGaps(Set.of());

    private static final long OTHERS = 0;
    private static final int IDS_MAX = 32;
    private static final int FORMAT = 1;

    /** Adds tokens. {@code named} tells whether one is an unlimited token of the current authority. */
    LogGaps plus(Collection<Long> tokens, long authority, LongPredicate named) {
        Set<Long> all = Stream.concat(ids.stream(), tokens.stream())
                .map(id -> id == authority || named.test(id) ? id : OTHERS)
                .collect(Collectors.toSet());
        return new LogGaps(all.size() > IDS_MAX || all.contains(authority) ? Set.of(authority) : all);
    }

    boolean includes(long token, long authority, LongPredicate named) {
        Set<Long> now = plus(Set.of(), authority, named).ids;
        return now.contains(authority) || now.contains(named.test(token) ? token : OTHERS);
    }

    Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT).u8(ids.size());
        new TreeSet<>(ids).forEach(to::u64);
        return to.toBytes();
    }

    /** Bytes that are malformed, or of a later format, stand for all tokens. */
    static LogGaps decode(Bytes bytes, long authority) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Set<Long> ids = Set.copyOf(from.list(from.u8(), RecordReader::u64));
        return new LogGaps(from.isComplete() ? ids : Set.of(authority));
    }
}

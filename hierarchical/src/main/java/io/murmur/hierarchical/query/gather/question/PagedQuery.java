package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A query whose answer is a {@link Page}. Any agent on the way may shorten its page to save datagrams. A merge then
 * ends where the shorter page ends, so the result may have fewer rows than the limit, but never a gap.
 */
public interface PagedQuery<T> extends GatherQuery<Page<T>> {
    /** The maximum number of rows in a page. */
    int LIMIT_MAX = 1_000;

    /** Returns the maximum number of rows, 1 to {@value #LIMIT_MAX}. */
    int limit();

    Comparator<T> order();

    /** Combines two rows that are equal in the {@link #order}. */
    T combine(T one, T other);

    void writeRow(RecordWriter to, T row);

    T readRow(RecordReader from);

    /** Throws {@link IllegalArgumentException} if a limit is out of range. */
    static void requireLimit(int limit) {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("limit must be 1 to " + LIMIT_MAX + ", not " + limit);
        }
    }

    /** Returns the first page of some rows, which may be in any order. */
    default Page<T> page(List<T> rows, int matching, int live) {
        return new Page<>(sorted(rows), false, matching, live).first(limit());
    }

    private List<T> sorted(List<T> rows) {
        SortedMap<T, T> distinct = new TreeMap<>(order());
        rows.forEach(row -> distinct.merge(row, row, this::combine));
        return new ArrayList<>(distinct.values());
    }

    @Override
    default Page<T> empty() {
        return new Page<>(List.of(), false, 0, 0);
    }

    @Override
    default Page<T> merge(Page<T> one, Page<T> other) {
        List<T> rows =
                sorted(Stream.concat(one.rows().stream(), other.rows().stream()).toList());
        for (Page<T> page : List.of(one, other)) {
            if (page.more()) {
                rows.removeIf(row -> order().compare(row, page.rows().getLast()) > 0);
            }
        }
        int matching = Fields.sum(one.matching(), other.matching());
        return new Page<>(rows, one.more() || other.more(), matching, Fields.sum(one.live(), other.live()))
                .first(limit());
    }

    @Override
    default Page<T> trim(Page<T> page, int bytes) {
        RecordWriter to = new RecordWriter();
        int fitting = 0;
        for (T row : page.rows()) {
            writeRow(to, row);
            if (to.length() > bytes) {
                break;
            }
            fitting++;
        }
        return page.first(Math.max(1, fitting));
    }

    @Override
    default void write(RecordWriter to, Page<T> page) {
        Fields.list(to, page.rows(), this::writeRow);
        Fields.flag(to, page.more());
        to.u32(page.matching()).u32(page.live());
    }

    @Override
    default Page<T> read(RecordReader from) {
        return new Page<>(
                sorted(Fields.list(from, this::readRow)), Fields.flag(from), Fields.count(from), Fields.count(from));
    }
}

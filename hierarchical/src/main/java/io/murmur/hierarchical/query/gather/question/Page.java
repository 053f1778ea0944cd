package io.murmur.hierarchical.query.gather.question;

import java.util.List;

/**
 * The first rows of an ordered result, without gaps.
 *
 * @param more whether rows follow the last one; there is a last one then
 * @param matching the number of agents or instances that match the query, on any page
 * @param live how many of those are live, or healthy
 */
public record Page<T>(List<T> rows, boolean more, int matching, int live) {
    public Page {
        rows = List.copyOf(rows);
        if (more && rows.isEmpty()) {
            throw new IllegalArgumentException("a page that is followed by more must have a row");
        }
    }

    /** Returns this page with at most {@code count} rows, which must be 1 or more. */
    public Page<T> first(int count) {
        return rows.size() <= count ? this : new Page<>(rows.subList(0, count), true, matching, live);
    }
}

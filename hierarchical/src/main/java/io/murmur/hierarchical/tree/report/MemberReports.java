package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Summary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The latest report from each member of a group that this agent leads. */
public final class MemberReports {
    private static final int MERGED_MAX = 32;

    private static final int CAPACITY_STEP = 16;

    // Parallel arrays in the order of arrival, because a leader holds a row for each member, and searches them often.

    /** An agent at level 0, or a child group at higher levels. */
    private long[] ids = {};

    /** When the report arrived, or when the wait for it started. */
    private long[] reportedNanos = {};

    /**
     * The summary of each report, or null until the first arrives. Its time is in {@link #asOfMillis}, so that members
     * with equal summaries share one object.
     */
    private @Nullable Summary[] summaries = {};

    private long[] asOfMillis = {};
    private int size;

    /** When each group was ordered to merge. These groups are expected to stop reporting. */
    private final Map<Long, Long> merged = new LinkedHashMap<>(0);

    /** Until when the members of an unlisted ephemeral group may be on their way to others. */
    private long movingUntilNanos = Long.MIN_VALUE;

    private int find(long id) {
        for (int row = 0; row < size; row++) {
            if (ids[row] == id) {
                return row;
            }
        }
        return -1;
    }

    private int findOrAdd(long id, long nowNanos) {
        int row = find(id);
        if (row >= 0) {
            return row;
        }
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, size + CAPACITY_STEP);
            reportedNanos = Arrays.copyOf(reportedNanos, ids.length);
            summaries = Arrays.copyOf(summaries, ids.length);
            asOfMillis = Arrays.copyOf(asOfMillis, ids.length);
        }
        ids[size] = id;
        reportedNanos[size] = nowNanos;
        summaries[size] = null;
        return size++;
    }

    /** Records a report. */
    public void report(long id, Summary summary, long nowNanos) {
        int row = findOrAdd(id, nowNanos);
        Summary timeless = summary.asOf(0);
        if (!timeless.equals(summaries[row])) {
            summaries[row] = shared(timeless);
        }
        asOfMillis[row] = summary.asOfMillis();
        reportedNanos[row] = nowNanos;
    }

    private Summary shared(Summary summary) {
        for (int row = 0; row < size; row++) {
            Summary known = summaries[row];
            if (known != null && known.equals(summary)) {
                return known;
            }
        }
        return summary;
    }

    /**
     * Advances the time of the reports to {@code laterMillis}, for those of the given members that have reported since
     * {@code sinceNanos}.
     */
    void confirm(LongPredicate members, long sinceNanos, long laterMillis) {
        for (int row = 0; row < size; row++) {
            if (asOfMillis[row] < laterMillis && reportedNanos[row] >= sinceNanos && members.test(ids[row])) {
                asOfMillis[row] = laterMillis;
            }
        }
    }

    /** Returns the members whose latest report has an absence. */
    LongStream absent() {
        return IntStream.range(0, size)
                .filter(row -> summaries[row] != null && summaries[row].absent())
                .mapToLong(row -> ids[row]);
    }

    /** Starts the timeout for each listed group that is not tracked yet. */
    void expect(Directory directory, long nowNanos) {
        for (int i = 0; i < directory.size(); i++) {
            findOrAdd(directory.at(i).group(), nowNanos);
        }
    }

    /** Returns whether a member or group has reported. */
    public boolean knows(long id) {
        return reportedSince(id, Long.MIN_VALUE);
    }

    /** Returns whether a member or group has reported since {@code sinceNanos}. */
    public boolean reportedSince(long id, long sinceNanos) {
        int row = find(id);
        return row >= 0 && summaries[row] != null && reportedNanos[row] >= sinceNanos;
    }

    /** Drops the report of a member or group, so that it does not time out. */
    public void forget(long id) {
        retain(each -> each != id);
    }

    void clear() {
        size = 0;
        merged.clear();
    }

    /** Retains only the reports of these members. */
    void retain(LongPredicate members) {
        int kept = 0;
        for (int row = 0; row < size; row++) {
            if (members.test(ids[row])) {
                if (kept < row) {
                    ids[kept] = ids[row];
                    reportedNanos[kept] = reportedNanos[row];
                    summaries[kept] = summaries[row];
                    asOfMillis[kept] = asOfMillis[row];
                }
                kept++;
            }
        }
        size = kept;
    }

    /** Removes and returns the ids that have not reported since {@code sinceNanos}. */
    List<Long> expire(long sinceNanos) {
        List<Long> silent = new ArrayList<>();
        for (int row = 0; row < size; row++) {
            if (reportedNanos[row] < sinceNanos) {
                silent.add(ids[row]);
            }
        }
        silent.forEach(this::forget);
        return silent;
    }

    /** Records that a group was ordered to merge. */
    public void merge(long group, long nowNanos) {
        forget(group);
        merged.put(group, nowNanos);
        if (merged.size() > MERGED_MAX) {
            merged.remove(merged.keySet().iterator().next());
        }
    }

    /** Records that an ephemeral group has ended. */
    public void end(long group, long untilNanos) {
        forget(group);
        movingUntilNanos = Math.max(movingUntilNanos, untilNanos);
    }

    boolean hasMoving(long nowNanos) {
        return nowNanos < movingUntilNanos;
    }

    /** Returns whether a group was ordered to merge since {@code sinceNanos}. */
    boolean merged(long group, long sinceNanos) {
        @Nullable Long at = merged.get(group);
        return at != null && at >= sinceNanos;
    }

    /** Counts the groups that were ordered to merge since {@code sinceNanos}. */
    int countMerged(long sinceNanos) {
        return (int) merged.values().stream().filter(at -> at >= sinceNanos).count();
    }

    /** Adds the reports of the matching members to this agent's own summary. */
    Summary sum(Summary own, LongPredicate members) {
        Summary sum = own;
        for (int row = 0; row < size; row++) {
            Summary summary = summaries[row];
            if (summary != null && members.test(ids[row])) {
                sum = sum.plus(summary.asOf(asOfMillis[row]), own.root());
            }
        }
        return sum;
    }

    /**
     * Returns a group's reported size, or 0 if it has not reported. That is its live agents or, for a unit, its groups,
     * including those that have yet to report.
     */
    public int size(Descriptor group) {
        int row = find(group.group());
        Summary summary = row < 0 ? null : summaries[row];
        if (summary == null) {
            return 0;
        }
        return group.level() == 0 ? summary.live() : summary.groups() + summary.missing();
    }
}

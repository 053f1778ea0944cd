package io.murmur.hierarchical.report;

import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The latest report from each member of a group that this agent leads. */
public final class MemberReports {
    private static final int MERGED_MAX = 32;

    private final List<Child> reports = new ArrayList<>();
    /** When each group was ordered to merge. These groups are expected to stop reporting. */
    private final Map<Long, Long> merged = new LinkedHashMap<>(0);

    /** The report of an agent at level 0, or of a child group at higher levels. */
    private static final class Child {
        final long id;
        /** Null until the first report arrives. */
        @Nullable
        Summary summary;
        /** When the report arrived, or when the wait for it started. */
        long reportedNanos;

        Child(long id, long sinceNanos) {
            this.id = id;
            this.reportedNanos = sinceNanos;
        }
    }

    private @Nullable Child find(long id) {
        for (Child child : reports) {
            if (child.id == id) {
                return child;
            }
        }
        return null;
    }

    private Child findOrAdd(long id, long nowNanos) {
        Child child = find(id);
        if (child == null) {
            child = new Child(id, nowNanos);
            reports.add(child);
        }
        return child;
    }

    /** Records a report. */
    public void report(long id, Summary summary, long nowNanos) {
        Child child = findOrAdd(id, nowNanos);
        child.summary = summary;
        child.reportedNanos = nowNanos;
    }

    /** Starts the timeout for each listed group that is not tracked yet. */
    void expect(Directory directory, long nowNanos) {
        for (int i = 0; i < directory.size(); i++) {
            findOrAdd(directory.at(i).group(), nowNanos);
        }
    }

    /** Returns whether a member or group has reported. */
    public boolean knows(long id) {
        Child known = find(id);
        return known != null && known.summary != null;
    }

    /** Returns whether a member or group has reported since {@code sinceNanos}. */
    public boolean reportedSince(long id, long sinceNanos) {
        Child known = find(id);
        return known != null && known.summary != null && known.reportedNanos >= sinceNanos;
    }

    /** Drops the report of a member or group, so that its silence is not noticed. */
    public void forget(long id) {
        reports.removeIf(child -> child.id == id);
    }

    void clear() {
        reports.clear();
        merged.clear();
    }

    /** Retains only the reports of these members. */
    void retain(LongPredicate members) {
        reports.removeIf(child -> !members.test(child.id));
    }

    /** Removes and returns the ids that have not reported since {@code sinceNanos}. */
    List<Long> expire(long sinceNanos) {
        List<Long> silent = reports.stream()
                .filter(child -> child.reportedNanos < sinceNanos)
                .map(child -> child.id)
                .toList();
        reports.removeIf(child -> child.reportedNanos < sinceNanos);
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
        for (Child child : reports) {
            if (child.summary != null && members.test(child.id)) {
                sum = sum.plus(child.summary, own.root());
            }
        }
        return sum;
    }

    /**
     * Returns a group's reported size, or 0 if it has not reported. That is its live agents or, for a unit, its groups,
     * including those that have yet to report.
     */
    public int size(Descriptor group) {
        Child child = find(group.group());
        if (child == null || child.summary == null) {
            return 0;
        }
        Summary summary = child.summary;
        return group.level() == 0 ? summary.live() : summary.groups() + summary.missing();
    }
}

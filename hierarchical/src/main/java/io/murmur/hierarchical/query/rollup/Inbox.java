package io.murmur.hierarchical.query.rollup;

import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** What members have sent to this agent as their leader. Whatever exceeds a bound is dropped, and so refused. */
final class Inbox {
    /** Two from each member of a group and of a unit. */
    private static final int REPORTS_MAX = 512;

    /** The rows of all reports between two flushes. */
    private static final int ROWS_MAX = 64 * 1_024;

    /** The number of one member's gauges that are kept. */
    private static final int GAUGES_MAX = 256;

    /** A member's flushes are not in step with this agent's, so its gauges count for two of them. */
    private static final int GAUGE_FLUSHES = 2;

    private final Map<Long, Report> reports = new LinkedHashMap<>();
    private final Map<Long, Latest> gauges = new LinkedHashMap<>();
    private int rows;
    private int flushes;

    /** A report that has arrived at least in part. */
    record Report(long id, long sender, Address from, int parts, BitSet arrived, SortedMap<String, Long> counts) {
        boolean isComplete() {
            return arrived.cardinality() == parts;
        }
    }

    private record Latest(long report, int flush, Figures figures) {}

    void receive(RollupMessage.Counts part, long sender, Address from) {
        if (rows + part.rows().size() > ROWS_MAX || (reports.size() == REPORTS_MAX && !holds(part.report()))) {
            return;
        }
        Report report = reports.computeIfAbsent(
                part.report(), id -> new Report(id, sender, from, part.parts(), new BitSet(), new TreeMap<>()));
        if (part.parts() == report.parts && !report.arrived.get(part.part())) {
            report.arrived.set(part.part());
            report.counts.putAll(part.rows());
            rows += part.rows().size();
        }
    }

    void receive(RollupMessage.Gauges some, long from) {
        if (!holds(some.report())) {
            return;
        }
        Latest latest = gauges.get(from);
        if (latest == null || latest.report != some.report()) {
            latest = new Latest(some.report(), flushes, new Figures());
            gauges.put(from, latest);
        }
        SortedMap<String, Long> known = some.peaks() ? latest.figures.peaks() : latest.figures.levels();
        if (known.size() < GAUGES_MAX) {
            known.putAll(some.rows());
        }
    }

    boolean holds(long report) {
        return reports.containsKey(report);
    }

    /**
     * Removes all reports. Adds the recent gauges of those who still follow this agent, and the counts of the reports
     * that it takes.
     *
     * @param taking whether it can export counts, or pass them on
     * @return the reports that it has taken. The others are refused
     */
    List<Report> flush(Figures to, boolean taking, LongPredicate followers, Consumer<Report> refused) {
        gauges.forEach((member, latest) -> {
            if (followers.test(member)) {
                to.addGauges(latest.figures);
            }
        });
        flushes++;
        gauges.values().removeIf(latest -> flushes - latest.flush >= GAUGE_FLUSHES);

        List<Report> taken = new ArrayList<>();
        for (Report report : reports.values()) {
            long added = report.counts.keySet().stream()
                    .filter(series -> !to.counts().containsKey(series))
                    .count();
            if (taking && report.isComplete() && to.counts().size() + added <= Figures.SERIES_MAX) {
                report.counts.forEach((series, count) -> to.counts().merge(series, count, Figures::sum));
                taken.add(report);
            } else {
                refused.accept(report);
            }
        }
        reports.clear();
        rows = 0;
        return taken;
    }

    boolean isEmpty() {
        return reports.isEmpty() && gauges.isEmpty();
    }
}

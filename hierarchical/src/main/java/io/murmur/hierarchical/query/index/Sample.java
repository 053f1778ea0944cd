package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses up to {@value Lookup#INSTANCES_MAX} instances from several lists: healthy ones first, then near ones, then
 * evenly from each list. Lists stay encoded, and an unchanged input is not decoded again.
 *
 * <p>Each encoded row starts with its <i>origin</i>: the child of the publisher's unit that it came from, or 0 if it
 * came from above. A subscriber drops the rows of its own origin, because it knows them better.
 */
final class Sample {
    private List<Source> sources = List.of();
    private Zone zone = Zone.NONE;

    private Bytes body = Bytes.NONE;
    private NameTable.Count count = NameTable.Count.NONE;
    private boolean truncated;

    /** How the rows of a list are treated. */
    enum Role {
        /** The list comes from the child {@code unit}, which becomes their origin. */
        CHILD,
        /** They are below this agent's unit, and keep their origins. */
        BELOW,
        /** The list comes from the parent of {@code unit}. Its rows rank last, and by their zone. */
        ABOVE
    }

    record Source(Role role, long unit, Bytes body) {}

    private record Row(long origin, InstanceRow instance) {}

    private record Candidate(Row row, int distance, int position) {
        static final Comparator<Candidate> RANK = Comparator.comparing(
                        (Candidate candidate) -> !candidate.row.instance.healthy())
                .thenComparingInt(Candidate::distance)
                .thenComparingInt(Candidate::position);
    }

    /** Chooses among the instances of this agent's group. */
    void ofGroup(List<InstanceRow> instances) {
        sources = List.of();
        choose(instances.stream()
                .map(instance -> new Candidate(new Row(instance.group(), instance), 0, 0))
                .toList());
    }

    /** Chooses among some lists, for agents in a zone. If several have an instance, the first list counts. */
    void merge(List<Source> next, Zone here) {
        if (next.equals(sources) && here.equals(zone)) {
            return;
        }
        sources = next;
        zone = here;
        Map<InstanceRow, Candidate> distinct = new TreeMap<>(InstanceRow.ORDER);
        for (Source source : next) {
            int position = 0;
            for (Row row : decode(source.body)) {
                Candidate candidate = switch (source.role) {
                    case CHILD -> new Candidate(new Row(source.unit, row.instance), 0, position++);
                    case BELOW -> new Candidate(row, 0, position++);
                    case ABOVE ->
                        row.origin == source.unit && row.origin != 0
                                ? null
                                : new Candidate(
                                        new Row(0, row.instance),
                                        Zone.LABEL_BYTES_MAX - here.shared(row.instance.zone()),
                                        position++);
                };
                if (candidate != null) {
                    distinct.putIfAbsent(row.instance, candidate);
                }
            }
        }
        choose(distinct.values());
    }

    private void choose(Collection<Candidate> candidates) {
        SortedMap<InstanceRow, Bytes> chosen = new TreeMap<>(InstanceRow.ORDER);
        int bytes = 0;
        for (Candidate candidate : candidates.stream().sorted(Candidate.RANK).toList()) {
            if (chosen.size() == Lookup.INSTANCES_MAX) {
                break;
            }
            RecordWriter row = new RecordWriter().u64(candidate.row.origin);
            candidate.row.instance.write(row);
            bytes += row.length();
            if (bytes > Snapshot.BODY_BYTES_MAX) {
                break;
            }
            chosen.put(candidate.row.instance, row.toBytes());
        }
        RecordWriter to = new RecordWriter();
        chosen.values().forEach(to::bytes);
        body = to.toBytes();
        truncated = chosen.size() < candidates.size();
        count = new NameTable.Count(candidates.size(), (int)
                candidates.stream().filter(each -> each.row.instance.healthy()).count());
    }

    /**
     * Returns the chosen instances.
     *
     * @param total the number of instances that exist if the lists lacked some, otherwise null
     */
    Listing listing(NameTable.@Nullable Count total, Coverage coverage, LookupStatus.Freshness freshness, int age) {
        int instances = Math.max(count.instances(), total == null ? 0 : total.instances());
        int healthy = Math.max(count.healthy(), total == null ? 0 : total.healthy());
        return new Listing(
                new LookupStatus(instances, healthy, truncated || total != null, coverage, freshness, age), body);
    }

    static List<InstanceRow> instances(Bytes body) {
        return decode(body).stream().map(Row::instance).toList();
    }

    static boolean isValid(Bytes body) {
        try {
            var _ = decode(body);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static List<Row> decode(Bytes body) {
        RecordReader from = new RecordReader(body);
        List<Row> rows = new ArrayList<>();
        while (!from.isComplete()) {
            if (rows.size() == Lookup.INSTANCES_MAX) { // a reader that has failed never completes
                throw new IllegalArgumentException("malformed list of instances");
            }
            rows.add(new Row(from.u64(), InstanceRow.read(from)));
        }
        return rows;
    }
}

package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.MemberQuery.Row;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.protocol.roster.Roster;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds lists of members from the agent's roster, from a gathered page, or from both. */
record Members(Node node, Catalogue catalogue) {
    /** Lists the matching members of the roster, including those that have left. */
    MembersDocument ofRoster(MemberFilter filter) {
        Roster roster = node.view().roster();
        List<Row> rows = rows(roster, filter);
        return document(new Page<>(rows, false, rows.size(), live(rows)), coverage(roster));
    }

    /** Returns one page of {@link #ofRoster}. */
    MembersDocument pageOfRoster(MemberQuery query) {
        Roster roster = node.view().roster();
        List<Row> all = rows(roster, query.filter());
        List<Row> rest = all.stream()
                .filter(row -> Long.compareUnsigned(row.member().id(), query.after()) > 0)
                .toList();
        return document(query.page(rest, all.size(), live(all)), coverage(roster));
    }

    /** Returns a gathered page as it is. */
    MembersDocument page(Covered<Page<Row>> gathered) {
        return document(gathered.answer(), gathered.coverage());
    }

    /**
     * Returns the first page of the swarm and all matching members of the roster. The roster is more recent than the
     * page, but a member that is dead or has left here may be alive in another group.
     */
    MembersDocument firstPageAndRoster(MemberFilter filter, Covered<Page<Row>> gathered) {
        Page<Row> page = gathered.answer();
        long group = RecentGathers.groupOf(node);
        SortedMap<Long, Row> byId = new TreeMap<>(Long::compareUnsigned);
        page.rows().stream()
                .filter(row -> row.group() != group)
                .forEach(row -> byId.put(row.member().id(), row));
        for (Row own : rows(node.view().roster(), filter)) {
            byId.merge(own.member().id(), own, (other, _) -> isLive(own) ? own : other);
        }
        List<Row> rows = List.copyOf(byId.values());
        return new MembersDocument(
                documents(rows),
                page.more() ? Math.max(page.live(), live(rows)) : live(rows),
                page.more() ? Math.max(page.matching(), rows.size()) : rows.size(),
                next(page),
                gathered.coverage());
    }

    private List<Row> rows(Roster roster, MemberFilter filter) {
        long group = RecentGathers.groupOf(node);
        List<Row> rows = new ArrayList<>();
        roster.forEach(member -> {
            if (filter.matches(member, this::tags)) {
                rows.add(new Row(member, group, tags(member.id()), List.of()));
            }
        });
        return rows;
    }

    private Map<String, String> tags(long id) {
        return catalogue.tags(id).values();
    }

    private CoverageDocument coverage(Roster roster) {
        return CoverageDocument.ofRoster(roster.live(), node);
    }

    private MembersDocument document(Page<Row> page, CoverageDocument coverage) {
        return new MembersDocument(documents(page.rows()), page.live(), page.matching(), next(page), coverage);
    }

    private List<MemberDocument> documents(List<Row> rows) {
        long self = node.self().id();
        return rows.stream()
                .map(row -> MemberDocument.of(row.member(), self, row.group(), row.tags()))
                .toList();
    }

    private static @Nullable String next(Page<Row> page) {
        return page.more() ? Encodings.hex(page.rows().getLast().member().id()) : null;
    }

    private static int live(List<Row> rows) {
        return (int) rows.stream().filter(Members::isLive).count();
    }

    private static boolean isLive(Row row) {
        return row.member().status().live();
    }
}

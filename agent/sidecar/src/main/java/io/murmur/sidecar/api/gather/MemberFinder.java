package io.murmur.sidecar.api.gather;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Finds members by id or name: in the agent's roster if possible, and otherwise in other groups. Calls block. */
public final class MemberFinder {
    private final Node node;
    private final RecentGathers recent;

    public MemberFinder(Node node) {
        this.node = node;
        this.recent = new RecentGathers(node);
    }

    /**
     * The members with some ids.
     *
     * @param whole whether every group has responded, so that an agent that is not listed is no member
     */
    public record Found(Map<Long, Member> members, boolean whole) {}

    /** Returns the members with some ids. Omits those that no responding group lists. */
    public Map<Long, Member> byId(Collection<Long> ids) throws ApiException {
        return find(ids).members;
    }

    public Found find(Collection<Long> ids) throws ApiException {
        Roster roster = node.view().roster();
        Map<Long, Member> found = new HashMap<>();
        List<Long> elsewhere = new ArrayList<>();
        for (long id : new TreeSet<>(ids)) {
            Member member = roster.find(id);
            if (member != null) {
                found.put(id, member);
            }
            if (member == null || !member.status().live()) { // it may have moved
                elsewhere.add(id);
            }
        }
        return new Found(found, !RecentGathers.hasOtherGroups(node) || gather(elsewhere, found));
    }

    /** Returns whether the answers were whole. */
    private boolean gather(List<Long> ids, Map<Long, Member> found) throws ApiException {
        boolean whole = true;
        // While a group is missing, each gather takes its full time. This bounds their sum.
        long deadlineNanos = node.nowNanos() + GatherRequest.WITHIN_DEFAULT.toNanos();
        for (int from = 0; from < ids.size(); from += MemberFilter.IDS_MAX) {
            MemberFilter filter =
                    MemberFilter.ofIds(ids.subList(from, Math.min(ids.size(), from + MemberFilter.IDS_MAX)));
            long after = 0;
            boolean more = true;
            while (more && node.nowNanos() < deadlineNanos) {
                Covered<Page<MemberQuery.Row>> page = recent.get(new MemberQuery(filter, after, PagedQuery.LIMIT_MAX));
                for (MemberQuery.Row row : page.answer().rows()) {
                    after = row.member().id();
                    found.put(after, row.member());
                }
                more = page.answer().more();
                whole &= !page.coverage().partial();
            }
            whole &= !more;
        }
        return whole;
    }

    /**
     * Returns the members that have exactly this name and have not left. If the agent's group has any, other groups are
     * not asked.
     */
    public Covered<List<Member>> byName(String name) throws ApiException {
        Roster roster = node.view().roster();
        List<Member> found = roster.select(member -> member.name().equals(name) && !member.isGone());
        if (!found.isEmpty() || !RecentGathers.hasOtherGroups(node)) {
            return new Covered<>(found, CoverageDocument.ofRoster(roster.live(), node));
        }
        Covered<Page<MemberQuery.Row>> page =
                recent.get(new MemberQuery(MemberFilter.named(name), 0, MemberFilter.IDS_MAX));
        return new Covered<>(
                page.answer().rows().stream()
                        .map(MemberQuery.Row::member)
                        .filter(member -> member.name().equals(name))
                        .toList(),
                page.coverage());
    }
}
